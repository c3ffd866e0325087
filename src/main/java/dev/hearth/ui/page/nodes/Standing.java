// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import dev.hearth.domain.cluster.Decisions;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.text.Texts;
import dev.hearth.ui.fx.Icon;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Locale;
import javafx.scene.control.Labeled;

/** How a finding stands: as it was found, or as was decided about it since. What matters most comes last. */
enum Standing {
    OK(Icon.OK, "h-done"),
    INFO(Icon.INFO, "h-running"),
    NOT_CHECKED(Icon.NOT_CHECKED, "h-muted"),
    ACCEPTED(Icon.CHECK, "h-muted"),
    MENDED(Icon.SPANNER, "h-done"),
    SHOULD_FIX(Icon.WARNING, "h-warn"),
    BLOCKING(Icon.ERROR, "h-failed");

    private final Icon icon;
    private final String style;

    Standing(Icon icon, String style) {
        this.icon = icon;
        this.style = style;
    }

    static Standing of(Finding finding, Decisions decisions) {
        if (finding.mended(decisions)) {
            return MENDED;
        }
        return switch (finding.status()) {
            case OK -> OK;
            case INFO -> INFO;
            case NOT_CHECKED -> NOT_CHECKED;
            case SHOULD_FIX -> finding.accepted(decisions) ? ACCEPTED : SHOULD_FIX;
            case BLOCKING -> BLOCKING;
        };
    }

    /** @param findings never none */
    static Standing worst(Collection<Finding> findings, Decisions decisions) {
        return Collections.max(
                findings.stream().map(finding -> of(finding, decisions)).toList());
    }

    String word(Texts texts) {
        return texts.get("finding." + name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }

    /** Gives it the picture and the colour; of a look that it had before nothing stays. */
    void on(Labeled label) {
        label.setGraphic(icon.picture(style));
        label.getStyleClass()
                .removeAll(Arrays.stream(values()).map(other -> other.style).toList());
        label.getStyleClass().add(style);
    }
}

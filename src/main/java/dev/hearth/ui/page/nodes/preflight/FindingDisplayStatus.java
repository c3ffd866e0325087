// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.preflight;

import dev.hearth.domain.cluster.PreflightDecisions;
import dev.hearth.domain.message.EnumIds;
import dev.hearth.i18n.Texts;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.ui.fx.Icon;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import javafx.scene.control.Labeled;

/**
 * The displayed status of a finding, combining its result with the user's decision about it. Ordered by increasing
 * severity.
 */
enum FindingDisplayStatus {
    OK(Icon.OK, "h-done"),
    INFO(Icon.INFO, "h-running"),
    NOT_CHECKED(Icon.NOT_CHECKED, "h-muted"),
    ACCEPTED(Icon.CHECK, "h-muted"),
    FIX_SELECTED(Icon.WRENCH, "h-done"),
    SHOULD_FIX(Icon.WARNING, "h-warn"),
    BLOCKING(Icon.ERROR, "h-failed");

    private final Icon icon;
    private final String style;

    FindingDisplayStatus(Icon icon, String style) {
        this.icon = icon;
        this.style = style;
    }

    static FindingDisplayStatus of(Finding finding, PreflightDecisions decisions) {
        if (finding.isRemediationSelected(decisions)) {
            return FIX_SELECTED;
        }
        return switch (finding.status()) {
            case OK -> OK;
            case INFO -> INFO;
            case NOT_CHECKED -> NOT_CHECKED;
            case SHOULD_FIX -> finding.isAccepted(decisions) ? ACCEPTED : SHOULD_FIX;
            case BLOCKING -> BLOCKING;
        };
    }

    /**
     * Returns the most severe status.
     *
     * @param findings must not be empty
     */
    static FindingDisplayStatus worst(Collection<Finding> findings, PreflightDecisions decisions) {
        return Collections.max(
                findings.stream().map(finding -> of(finding, decisions)).toList());
    }

    String text(Texts texts) {
        return texts.get("finding." + EnumIds.of(this));
    }

    /** Sets the label's icon and colour, replacing those of any previous status. */
    void applyTo(Labeled label) {
        label.setGraphic(icon.create(style));
        label.getStyleClass()
                .removeAll(Arrays.stream(values()).map(other -> other.style).toList());
        label.getStyleClass().add(style);
    }
}

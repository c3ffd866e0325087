// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import dev.hearth.i18n.ProblemText;
import dev.hearth.i18n.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

/**
 * Creates the controls that all views of a problem share, such as the description, the raw message and the Copy button.
 */
public final class ProblemViews {
    /**
     * Raw messages with more lines are cut off on screen, so that the suggested fix stays in view. The Copy button
     * copies every line.
     */
    private static final int VISIBLE_DETAIL_LINES = 8;

    private ProblemViews() {}

    /** Returns the labels between the title and the fix, leaving out the parts that the problem does not have. */
    public static List<Node> description(ProblemText text, Texts texts) {
        List<Node> labels = new ArrayList<>();
        String required = text.required().isEmpty()
                ? ""
                : " " + texts.get("problem.required", Map.of("required", Labels.withFullStop(text.required())));
        labels.add(Labels.wrapping(required.isEmpty() ? text.found() : Labels.withFullStop(text.found()) + required));
        if (!text.detail().isEmpty()) {
            labels.add(rawMessage(text.detail()));
        }
        if (!text.why().isEmpty()) {
            labels.add(Labels.wrapping(text.why(), "h-muted", "h-small"));
        }
        return labels;
    }

    /** Creates the label for a raw upstream message. */
    public static Label rawMessage(String message) {
        String visible = message.lines().count() <= VISIBLE_DETAIL_LINES
                ? message
                : message.lines().limit(VISIBLE_DETAIL_LINES).collect(Collectors.joining("\n", "", "\n…"));
        return Labels.wrapping(visible, "h-mono", "h-small");
    }

    /** Creates a compact button that copies an error message to the clipboard. */
    public static Button copyButton(String id, Supplier<String> message, Texts texts) {
        Button button = CopyableTextField.copyButton(id, texts.get("problem.message"), message, texts);
        button.getStyleClass().add("h-problem-copy");
        button.setMinWidth(Region.USE_PREF_SIZE);
        return button;
    }

    /** Returns a row with the content on the left and a {@link #copyButton} on the right. */
    public static HBox withCopyButton(Region content, String id, Supplier<String> message, Texts texts) {
        content.setMinWidth(0);
        content.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(content, Priority.ALWAYS);
        return new HBox(6, content, copyButton(id, message, texts));
    }
}

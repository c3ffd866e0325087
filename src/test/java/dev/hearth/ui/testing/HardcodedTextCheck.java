// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.ui.fx.LazyTooltip;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.ComboBoxBase;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableView;
import javafx.scene.control.TextInputControl;
import javafx.scene.text.Text;

/**
 * Finds visible text that does not come from a bundle. In the pseudo-locale, every bundle text is wrapped in markers.
 */
public final class HardcodedTextCheck {
    private static final String OPEN = "[!! ";
    private static final String CLOSE = " !!]";
    private static final Pattern INNERMOST = Pattern.compile("\\[!! (?:(?!\\[!! | !!]).)*+ !!]", Pattern.DOTALL);
    /** Matches a word that is too long to be a unit. It is applied after names and machine output have been removed. */
    private static final Pattern WORD = Pattern.compile("\\p{L}{3,}");

    private HardcodedTextCheck() {}

    /** Wraps a text in markers, preserving its placeholders and mnemonic. */
    public static String pseudoLocalize(String text) {
        return OPEN + text + CLOSE;
    }

    /**
     * Returns the hardcoded texts.
     *
     * @param allowed matches text that needs no translation, such as names in the homelab, commands and machine output
     */
    public static List<String> findHardcoded(Node node, Pattern allowed) {
        List<String> found = new ArrayList<>();
        walk(node, allowed, found);
        return found.stream().distinct().toList();
    }

    private static void walk(Node node, Pattern allowed, List<String> found) {
        if (!node.isVisible() || node instanceof Text || "run-log".equals(node.getId())) {
            return;
        }
        texts(node)
                .filter(text -> WORD.matcher(allowed.matcher(stripMarked(text)).replaceAll(" "))
                        .find())
                .forEach(text -> found.add(node.getClass().getSimpleName() + " #" + node.getId() + ": " + text));
        if (node instanceof Parent parent) {
            parent.getChildrenUnmodifiable().forEach(child -> walk(child, allowed, found));
        }
    }

    private static Stream<String> texts(Node node) {
        Stream<Optional<String>> own = switch (node) {
            case Labeled labeled when labeled.getStyleClass().contains("h-mono") -> Stream.of();
            case Labeled labeled -> Stream.of(Optional.ofNullable(labeled.getText()));
            case TextInputControl input -> Stream.of(Optional.ofNullable(input.getPromptText()));
            case ComboBoxBase<?> box -> Stream.of(Optional.ofNullable(box.getPromptText()));
            case ChoiceBox<?> box ->
                Stream.of(Optional.ofNullable(box.getValue()).map(String::valueOf));
            case TableView<?> table -> table.getColumns().stream().map(column -> Optional.ofNullable(column.getText()));
            default -> Stream.of();
        };
        Stream<Optional<String>> accessibleTexts = Stream.of(
                Optional.ofNullable(node.getAccessibleText()),
                Optional.ofNullable(node.getAccessibleHelp()),
                LazyTooltip.textOf(node));
        return Stream.concat(own, accessibleTexts).flatMap(Optional::stream);
    }

    /** Removes all marked texts, however deeply they are nested. */
    private static String stripMarked(String text) {
        String before = text;
        String after = INNERMOST.matcher(before).replaceAll(" ");
        while (!after.equals(before)) {
            before = after;
            after = INNERMOST.matcher(before).replaceAll(" ");
        }
        return after;
    }
}

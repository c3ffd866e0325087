// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.kit;

import dev.hearth.ui.component.SubnetMap;
import dev.hearth.ui.fx.Hint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.ComboBoxBase;
import javafx.scene.control.ListView;
import javafx.scene.control.TableView;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.TreeView;

/** Walks a scene and names the controls that a test or a screen reader could not find. */
public final class Accessible {
    /**
     * Buttons whose word and picture say all: they lead through the window, give up, unfold, or add a row to be filled
     * in.
     */
    private static final Pattern PLAIN = Pattern.compile(
            "(back|next|theme|practice|unsaved|(step|open|welcome|story|add|graph|unsaved|problem|figures|accept-each|review-go|cluster-asked)-.+|.+-(show|more|fold|choose|copy|open|back|cancel|close|refuse)|(adoption|kit-opening)-next)");

    private Accessible() {}

    /** Visible controls of ours without an id, words, a role or what they are for; on the window's thread. */
    public static List<String> nameless(Node node) {
        List<String> found = new ArrayList<>();
        walk(node, control -> {
            boolean named =
                    !Optional.ofNullable(control.getAccessibleText()).orElse("").isBlank();
            if (control.getId() == null && !box(control)
                    || !named
                    || control.getAccessibleRole() == AccessibleRole.NODE) {
                found.add(control.getClass().getSimpleName() + " #" + control.getId() + " " + control.getStyleClass());
            }
        });
        found.addAll(unhelped(node));
        return found;
    }

    /**
     * Fields, ticks and dropdowns that nobody says what they are for, and buttons of which it is not said what they do:
     * on machines, files or what was entered.
     */
    private static List<String> unhelped(Node node) {
        List<String> found = new ArrayList<>();
        walk(node, control -> {
            boolean acts = control instanceof Button button
                    && !PLAIN.matcher(String.valueOf(button.getId())).matches();
            boolean said =
                    !Optional.ofNullable(control.getAccessibleHelp()).orElse("").isBlank()
                            || acts && Hint.of(control).isPresent();
            boolean entered = control instanceof CheckBox
                    || control instanceof ComboBoxBase<?>
                    || control instanceof ChoiceBox<?>
                    || control instanceof TextInputControl input && input.isEditable();
            if ((acts || entered) && !said) {
                found.add(control.getClass().getSimpleName() + " #" + control.getId() + " without help");
            }
        });
        return found;
    }

    /** How many controls {@link #nameless} looks at. */
    public static int count(Node node) {
        List<Node> found = new ArrayList<>();
        walk(node, found::add);
        return found.size();
    }

    private static boolean box(Node node) {
        return node.getStyleClass().contains("graph-box");
    }

    private static boolean control(Node node) {
        return switch (node) {
            case ButtonBase button -> true;
            case TextInputControl input -> true;
            case TableView<?> table -> true;
            case TreeView<?> tree -> true;
            case ListView<?> list -> true;
            case ComboBoxBase<?> box -> true;
            case ChoiceBox<?> box -> true;
            case SubnetMap map -> true;
            default -> box(node) || node.getStyleClass().contains("h-veil");
        };
    }

    private static void walk(Node node, Consumer<Node> seen) {
        if (!node.isVisible()) {
            return;
        }
        if (control(node)) {
            seen.accept(node);
        }
        // What is inside of a choice is the toolkit's own.
        if (node instanceof Parent parent && !(node instanceof ComboBoxBase)) {
            parent.getChildrenUnmodifiable().forEach(child -> walk(child, seen));
        }
    }
}

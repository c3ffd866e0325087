// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.members;

import dev.hearth.text.Texts;
import dev.hearth.ui.fx.Hint;
import dev.hearth.ui.fx.Icon;
import java.util.Set;
import javafx.beans.value.ObservableBooleanValue;
import javafx.scene.control.TableCell;
import org.jspecify.annotations.Nullable;

/** What the API says of one condition, as a picture and a word. */
final class StateCell extends TableCell<Member, String> {
    private static final Set<String> SILENT = Set.of(Member.UNSEEN, Member.NO_ETCD);
    private final ObservableBooleanValue roomy;
    private final Texts texts;

    /** @param roomy whether there is room for every word */
    StateCell(ObservableBooleanValue roomy, Texts texts) {
        this.roomy = roomy;
        this.texts = texts;
        roomy.addListener((all, was, is) -> updateItem(getItem(), isEmpty()));
    }

    /** @param whole or as short as can be */
    static String word(String condition, boolean whole, Texts texts) {
        return switch (condition) {
            case "True" -> texts.get("members.yes");
            case Member.UNSEEN, Member.NO_ETCD -> "–";
            case "Unknown" -> whole ? texts.get("members.unknown") : "?";
            default -> texts.get("members.no");
        };
    }

    @Override
    protected void updateItem(@Nullable String condition, boolean empty) {
        super.updateItem(condition, empty);
        if (condition == null || empty) {
            setText("");
            setAccessibleText(null);
            Hint.on(this, "");
        } else {
            String whole = word(condition, true, texts);
            setText(word(condition, roomy.get(), texts));
            setAccessibleText(whole);
            Hint.on(this, getText().equals(whole) ? "" : whole);
        }
        setGraphic(
                condition == null || empty || SILENT.contains(condition)
                        ? null
                        : condition.equals("True") ? Icon.OK.picture("h-done") : Icon.WARNING.picture("h-warn"));
    }
}

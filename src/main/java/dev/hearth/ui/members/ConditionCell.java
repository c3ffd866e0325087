// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.members;

import dev.hearth.i18n.Texts;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.LazyTooltip;
import java.util.Set;
import javafx.beans.value.ObservableBooleanValue;
import javafx.scene.control.TableCell;
import org.jspecify.annotations.Nullable;

/** Shows a node condition as an icon and a word. */
final class ConditionCell extends TableCell<ClusterMember, String> {
    private static final Set<String> WITHOUT_ICON = Set.of(ClusterMember.NOT_REPORTED, ClusterMember.NO_ETCD);
    private final ObservableBooleanValue fullLabelsFit;
    private final Texts texts;

    /**
     * Creates the cell.
     *
     * @param fullLabelsFit whether there is space for the full labels
     */
    ConditionCell(ObservableBooleanValue fullLabelsFit, Texts texts) {
        this.fullLabelsFit = fullLabelsFit;
        this.texts = texts;
        fullLabelsFit.addListener((observable, oldValue, newValue) -> updateItem(getItem(), isEmpty()));
    }

    /**
     * Returns the label of a condition.
     *
     * @param full true for the full label, false for the shortest one
     */
    static String label(String condition, boolean full, Texts texts) {
        return switch (condition) {
            case "True" -> texts.get("members.yes");
            case ClusterMember.NOT_REPORTED, ClusterMember.NO_ETCD -> "–";
            case "Unknown" -> full ? texts.get("members.unknown") : "?";
            default -> texts.get("members.no");
        };
    }

    @Override
    protected void updateItem(@Nullable String condition, boolean empty) {
        super.updateItem(condition, empty);
        if (condition == null || empty) {
            setText("");
            setAccessibleText(null);
            LazyTooltip.install(this, "");
        } else {
            String fullLabel = label(condition, true, texts);
            setText(label(condition, fullLabelsFit.get(), texts));
            setAccessibleText(fullLabel);
            LazyTooltip.install(this, getText().equals(fullLabel) ? "" : fullLabel);
        }
        setGraphic(
                condition == null || empty || WITHOUT_ICON.contains(condition)
                        ? null
                        : condition.equals("True") ? Icon.OK.create("h-done") : Icon.WARNING.create("h-warn"));
    }
}

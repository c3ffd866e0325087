// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.CachingVBox;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.fx.Icon;
import java.util.List;
import javafx.geometry.VPos;
import javafx.scene.control.Label;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;

/** Shows what will be installed on top of the control plane. Hidden if only the control plane is built. */
final class PlatformSummaryCard extends CachingVBox {
    private static final double NAME_COLUMN_WIDTH = 92;

    private final Texts texts;
    private final GridPane rows = new GridPane(10, 6);
    private List<PlatformSummary.Row> shown = List.of();

    PlatformSummaryCard(Texts texts) {
        this.texts = texts;
        rows.setId("review-platform");
        ColumnConstraints names = new ColumnConstraints(NAME_COLUMN_WIDTH);
        ColumnConstraints value = new ColumnConstraints();
        value.setHgrow(Priority.ALWAYS);
        rows.getColumnConstraints().addAll(names, value);
        getChildren().add(new Card(Icon.CLUSTER, texts.get("review.platform.title"), rows));
        managedProperty().bind(visibleProperty());
        setVisible(false);
    }

    void show(List<PlatformSummary.Row> facts) {
        if (facts.equals(shown)) {
            return;
        }
        shown = facts;
        rows.getChildren().clear();
        for (int i = 0; i < facts.size(); i++) {
            Label name =
                    Labels.wrapping(texts.get("review.platform." + facts.get(i).key()), "h-small", "h-muted");
            Label value = Labels.wrapping(facts.get(i).text(), "h-small");
            value.setId("review-" + facts.get(i).key());
            value.setMinWidth(0);
            GridPane.setValignment(name, VPos.TOP);
            rows.addRow(i, name, value);
        }
        setVisible(!facts.isEmpty());
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Labels;
import java.util.Optional;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/**
 * Shows the user's settings in three columns: network, nodes and platform. In a narrow window, the platform moves below
 * the others. Hidden while the draft is incomplete.
 */
final class SettingsCard extends VBox {
    /** Fits a role, a short node name and an IP on one line. */
    private static final double NODES_WIDTH = 210;

    /** The narrowest card that leaves the platform's long values enough space in a third column. */
    private static final double MIN_THREE_COLUMN_WIDTH = 920;

    private final ReviewViewModel model;
    private final PlatformSummary platformSummary;
    private final SummaryGrid network;
    private final SummaryGrid nodes;
    private final SummaryGrid platform;

    SettingsCard(ReviewViewModel model, Texts texts) {
        super(6);
        this.model = model;
        platformSummary = new PlatformSummary(texts);
        network = new SummaryGrid("review.setting.", texts);
        nodes = new SummaryGrid("review.setting.", texts);
        platform = new SummaryGrid("review.platform.", texts);
        network.setMinWidth(USE_PREF_SIZE);
        // Keeps long values from widening the columns that the platform spans.
        platform.setPrefWidth(0);
        platform.setMinWidth(0);
        GridPane columns = new GridPane(20, 4);
        columns.addRow(0, network, nodes, platform);
        ColumnConstraints rest = new ColumnConstraints(0, 0, Double.MAX_VALUE);
        rest.setHgrow(Priority.ALWAYS);
        columns.getColumnConstraints().addAll(new ColumnConstraints(), new ColumnConstraints(NODES_WIDTH), rest);
        widthProperty()
                .map(width -> width.doubleValue() > 0 && width.doubleValue() < MIN_THREE_COLUMN_WIDTH)
                .subscribe(narrow -> {
                    GridPane.setConstraints(platform, narrow ? 0 : 2, narrow ? 1 : 0, narrow ? 3 : 1, 1);
                    platform.alignValuesWith(narrow ? Optional.of(network) : Optional.empty());
                });
        setId("review-settings");
        getStyleClass().addAll("h-card", "run-card");
        getChildren().addAll(Labels.singleLine(texts.get("review.setting.title"), "h-strong"), columns);
        managedProperty().bind(visibleProperty());
        model.stateProperty().subscribe(state -> show());
    }

    private void show() {
        setVisible(model.spec().isPresent());
        model.spec().ifPresent(spec -> {
            network.show(SettingsSummary.network(spec));
            nodes.show(SettingsSummary.nodes(spec));
            platform.show(platformSummary.rows(spec, Optional.empty()).stream()
                    .filter(row -> !row.isDetail())
                    .toList());
        });
    }
}

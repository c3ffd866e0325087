// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.i18n.Texts;
import dev.hearth.port.DownloadEstimate;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.ExpandButton;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.SegmentedControl;
import dev.hearth.ui.dryrun.DurationEstimate;
import dev.hearth.ui.fx.Icon;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/**
 * Shows the estimated duration of the run and its basis, and lets the user choose a step order that is faster or easier
 * to follow.
 */
final class DurationEstimateCard extends VBox {
    private static final List<String> ORDERS = List.of("keep", "overlap");

    private final ReviewViewModel model;
    private final Texts texts;
    private final DurationEstimateText estimateText;
    private final Label time = Labels.wrapping("", "h-strong");
    private final Label externalWait = Labels.wrapping("", "h-small");
    private final VBox basis = new VBox(4);
    private final SegmentedControl order;
    private final Label orderHint = Labels.wrapping("", "h-small", "h-muted");

    DurationEstimateCard(ReviewViewModel model, Texts texts) {
        this.model = model;
        this.texts = texts;
        this.estimateText = new DurationEstimateText(texts);
        order = new SegmentedControl(
                "order",
                texts.get("review.order"),
                ORDERS,
                ORDERS.stream().map(each -> texts.get("review.order." + each)).toList());
        order.onSelected(index -> {
            model.setStepOrder(ORDERS.get(index));
            syncOrder();
        });
        order.getStyleClass().add("h-order");
        time.setId("review-time");
        basis.setId("review-time-basis");
        externalWait.managedProperty().bind(externalWait.visibleProperty());
        ExpandButton detailsToggle = new ExpandButton(
                "review-time-more", texts.get("review.time.more"), texts.get("review.time.less"), true, basis);
        getChildren()
                .add(new Card(
                                Icon.PENDING,
                                texts.get("review.time.title"),
                                new VBox(4, time, externalWait, basis),
                                order,
                                orderHint)
                        .withHeaderControls(detailsToggle));
        model.stateProperty().subscribe(state -> show());
        model.downloadsProperty().subscribe(downloads -> show());
    }

    private void syncOrder() {
        String chosen = model.draft().advanced().order().equals("overlap") ? "overlap" : "keep";
        order.select(ORDERS.indexOf(chosen));
        orderHint.setText(texts.get("review.order." + chosen + ".why"));
    }

    private void show() {
        syncOrder();
        Optional<DurationEstimate> forecast = model.forecast();
        Optional<DownloadEstimate> downloads =
                model.downloadsProperty().getValue().value();
        boolean noChanges =
                forecast.isPresent() && model.stateProperty().get().dryRun().count() == 0;
        time.setText(forecast.map(estimate ->
                        noChanges ? texts.get("review.time.nothing") : estimateText.formatCapitalized(estimate.total()))
                .orElse(texts.get("review.time.unknown")));
        externalWait.setText(forecast.flatMap(estimateText::externalWaitText).orElse(""));
        externalWait.setVisible(!externalWait.getText().isEmpty());
        basis.getChildren()
                .setAll(forecast.stream()
                        .flatMap(estimate -> estimateText.basisLines(estimate, downloads).stream())
                        .map(line -> new IconText(Icon.INFO, "h-muted", line, "h-small", "h-muted"))
                        .toList());
    }
}

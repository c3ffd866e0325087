// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.port.Supplies;
import dev.hearth.text.Texts;
import dev.hearth.ui.changes.Forecast;
import dev.hearth.ui.component.Card;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Fact;
import dev.hearth.ui.component.FoldButton;
import dev.hearth.ui.component.Pills;
import dev.hearth.ui.component.Words;
import dev.hearth.ui.fx.Icon;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** How long the run will take, what that rests on, and the order, which makes it quicker or easier to follow. */
final class TimeCard extends Column {
    private static final List<String> ORDERS = List.of("keep", "overlap");

    private final ReviewViewModel model;
    private final Texts texts;
    private final HowLong words;
    private final Label time = Words.of("", "h-strong");
    private final Label outside = Words.of("", "h-small");
    private final VBox basis = new Column(4);
    private final Pills order;
    private final Label why = Words.of("", "h-small", "h-muted");

    TimeCard(ReviewViewModel model, Texts texts) {
        this.model = model;
        this.texts = texts;
        this.words = new HowLong(texts);
        order = new Pills(
                "order",
                texts.get("review.order"),
                ORDERS,
                ORDERS.stream().map(each -> texts.get("review.order." + each)).toList());
        order.onChosen(at -> {
            model.order(ORDERS.get(at));
            mark();
        });
        order.getStyleClass().add("h-order");
        time.setId("review-time");
        basis.setId("review-time-basis");
        outside.managedProperty().bind(outside.visibleProperty());
        FoldButton more = new FoldButton(
                "review-time-more", texts.get("review.time.more"), texts.get("review.time.less"), true, basis);
        getChildren()
                .add(new Card(
                                Icon.PENDING,
                                texts.get("review.time.title"),
                                new Column(4, time, outside, basis),
                                order,
                                why)
                        .withTools(more));
        model.stateProperty().subscribe(state -> show());
        model.suppliesProperty().subscribe(supplies -> show());
    }

    private void mark() {
        String chosen = model.draft().advanced().order().equals("overlap") ? "overlap" : "keep";
        order.choose(ORDERS.indexOf(chosen));
        why.setText(texts.get("review.order." + chosen + ".why"));
    }

    private void show() {
        mark();
        Optional<Forecast> forecast = model.forecast();
        Optional<Supplies> supplies = model.suppliesProperty().getValue().answer();
        boolean nothing =
                forecast.isPresent() && model.stateProperty().get().dry().count() == 0;
        time.setText(forecast.map(known -> nothing ? texts.get("review.time.nothing") : words.alone(known.all()))
                .orElse(texts.get("review.time.unknown")));
        outside.setText(forecast.flatMap(words::outside).orElse(""));
        outside.setVisible(!outside.getText().isEmpty());
        basis.getChildren()
                .setAll(forecast.stream()
                        .flatMap(known -> words.basis(known, supplies).stream())
                        .map(line -> new Fact(Icon.INFO, "h-muted", line, "h-small", "h-muted"))
                        .toList());
    }
}

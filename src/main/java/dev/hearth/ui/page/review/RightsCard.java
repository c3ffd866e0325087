// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Card;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Fact;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.page.review.ReviewViewModel.State;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.layout.VBox;

/** What Hearth may do where, and by whose leave. */
final class RightsCard extends Column {
    private final ReviewViewModel model;
    private final Texts texts;
    private final VBox lines = new Column(6);
    private Optional<ClusterSpec> shown = Optional.empty();

    RightsCard(ReviewViewModel model, Texts texts) {
        this.model = model;
        this.texts = texts;
        lines.setId("review-rights");
        getChildren().add(new Card(Icon.KEY, texts.get("review.rights.title"), lines));
        managedProperty().bind(visibleProperty());
        setVisible(false);
        model.stateProperty().subscribe(this::show);
    }

    private void show(State state) {
        if (model.spec().equals(shown)) {
            return;
        }
        shown = model.spec();
        setVisible(shown.isPresent());
        lines.getChildren()
                .setAll(shown.stream()
                        .flatMap(spec -> Stream.concat(
                                new Rights(texts)
                                        .of(spec).stream().map(line -> new Fact(Icon.NODE, "h-muted", line, "h-small")),
                                Stream.of(
                                        new Fact(
                                                Icon.CLUSTER, "h-muted", texts.get("review.rights.cluster"), "h-small"),
                                        new Fact(
                                                Icon.COMPUTER,
                                                "h-muted",
                                                texts.get("review.rights.desktop"),
                                                "h-small"))))
                        .toList());
    }
}

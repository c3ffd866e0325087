// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.page.review.ReviewViewModel.State;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.layout.VBox;

/** Shows which permissions Hearth uses where, and through which account. */
final class PermissionsCard extends VBox {
    private final ReviewViewModel model;
    private final Texts texts;
    private final VBox lines = new VBox(6);
    private Optional<ClusterSpec> shown = Optional.empty();

    PermissionsCard(ReviewViewModel model, Texts texts) {
        this.model = model;
        this.texts = texts;
        lines.setId("review-permissions");
        getChildren().add(new Card(Icon.KEY, texts.get("review.permissions.title"), lines));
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
                                new PermissionsText(texts)
                                        .describe(spec).stream()
                                                .map(line -> new IconText(Icon.NODE, "h-muted", line, "h-small")),
                                Stream.of(
                                        new IconText(
                                                Icon.CLUSTER,
                                                "h-muted",
                                                texts.get("review.permissions.cluster"),
                                                "h-small"),
                                        new IconText(
                                                Icon.COMPUTER,
                                                "h-muted",
                                                texts.get("review.permissions.desktop"),
                                                "h-small"))))
                        .toList());
    }
}

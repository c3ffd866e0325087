// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Labels;
import java.util.Map;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** A row of equally wide cards with the plan's settings. Each links to the page on which they are edited. */
final class SettingsCards extends HBox {

    private final ReviewViewModel model;
    private final Texts texts;

    SettingsCards(ReviewViewModel model, Texts texts) {
        super(12);
        this.model = model;
        this.texts = texts;
        managedProperty().bind(visibleProperty());
        model.stateProperty().map(_ -> model.spec()).subscribe(spec -> {
            setVisible(spec.isPresent());
            getChildren()
                    .setAll(spec.stream()
                            .flatMap(value -> new SettingsSummary(value, texts).topics().stream())
                            .map(this::card)
                            .toList());
        });
    }

    private VBox card(SettingsSummary.Topic topic) {
        String id = topic.page().id();
        String title = texts.get("review.topic." + id);
        Button edit = Buttons.link("review-edit-" + id, texts.get("review.edit"), () -> model.edit(topic.page()));
        Buttons.withHelp(edit, texts.get("review.go", Map.of("page", texts.get("page." + id + ".title"))));
        edit.setAccessibleText(edit.getText() + ": " + title);
        HBox header = new HBox(6, Labels.wrapping(title, "h-title"), Labels.spacer(), edit);
        header.setAlignment(Pos.CENTER_LEFT);
        VBox.setMargin(header, new Insets(0, 0, 3, 0));
        VBox card = new VBox(2, header);
        topic.lines().forEach(line -> card.getChildren().add(Labels.wrapping(line, "review-setting", "h-muted")));
        card.setId("review-" + id);
        card.getStyleClass().addAll("h-card", "review-topic");
        // Equal preferred widths that exceed the space shrink to equal widths.
        card.setPrefWidth(1000);
        card.setMinWidth(0);
        HBox.setHgrow(card, Priority.ALWAYS);
        return card;
    }
}

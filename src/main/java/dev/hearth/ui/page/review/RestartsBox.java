// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.text.Texts;
import dev.hearth.ui.component.Buttons;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Fact;
import dev.hearth.ui.fx.Icon;
import java.util.List;
import java.util.Map;
import javafx.geometry.Insets;
import javafx.scene.control.CheckBox;

/** Above the plan: which machines it restarts, and a tick for each that says that it may. */
final class RestartsBox extends Column {
    private final ReviewViewModel model;
    private final Texts texts;
    private List<String> shown = List.of();

    RestartsBox(ReviewViewModel model, Texts texts) {
        super(8);
        this.model = model;
        this.texts = texts;
        setId("restarts");
        getStyleClass().addAll("h-problem", "h-warn-ground");
        setPadding(new Insets(10, 12, 10, 12));
        model.agreedProperty().subscribe(this::show);
        model.stateProperty().subscribe(this::show);
        // Both tell of changes alone.
        show();
    }

    void focusFirst() {
        getChildren().stream()
                .filter(CheckBox.class::isInstance)
                .map(CheckBox.class::cast)
                .filter(tick -> !tick.isSelected())
                .findFirst()
                .ifPresent(CheckBox::requestFocus);
    }

    private void show() {
        List<String> nodes = model.restarts();
        if (!nodes.equals(shown)) {
            shown = nodes;
            getChildren()
                    .setAll(new Fact(
                            Icon.WARNING,
                            "h-warn",
                            texts.get(
                                    nodes.size() == 1 ? "review.restarts.one" : "review.restarts",
                                    Map.of("nodes", String.join(", ", nodes)))));
            nodes.forEach(node -> getChildren().add(tick(node)));
        }
        getChildren().stream()
                .filter(CheckBox.class::isInstance)
                .map(CheckBox.class::cast)
                .forEach(tick -> tick.setSelected(model.agreedProperty().get().contains(tick.getUserData())));
        setVisible(!nodes.isEmpty());
        setManaged(!nodes.isEmpty());
    }

    private CheckBox tick(String node) {
        CheckBox tick = new CheckBox(texts.get("review.restarts.agree", Map.of("node", node)));
        tick.setId("restart-" + node);
        tick.setAccessibleText(tick.getText());
        Buttons.says(tick, texts.get("help.restart"));
        tick.setUserData(node);
        tick.setWrapText(true);
        tick.setOnAction(event -> model.agree(node, tick.isSelected()));
        return tick;
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.fx.Icon;
import java.util.List;
import java.util.Map;
import javafx.geometry.Insets;
import javafx.scene.control.CheckBox;
import javafx.scene.layout.VBox;

/** Lists the machines that the plan reboots, above the changes, with a consent checkbox for each. */
final class RebootConsentBox extends VBox {
    private final ReviewViewModel model;
    private final Texts texts;
    private List<String> shown = List.of();

    RebootConsentBox(ReviewViewModel model, Texts texts) {
        super(8);
        this.model = model;
        this.texts = texts;
        setId("restarts");
        getStyleClass().addAll("h-problem", "h-warn-background");
        setPadding(new Insets(10, 12, 10, 12));
        model.rebootConsentsProperty().subscribe(this::show);
        model.stateProperty().subscribe(this::show);
        // Both subscriptions fire only on changes, so show the initial state here.
        show();
    }

    void focusFirst() {
        getChildren().stream()
                .filter(CheckBox.class::isInstance)
                .map(CheckBox.class::cast)
                .filter(checkBox -> !checkBox.isSelected())
                .findFirst()
                .ifPresent(CheckBox::requestFocus);
    }

    private void show() {
        List<String> nodes = model.nodesToReboot();
        if (!nodes.equals(shown)) {
            shown = nodes;
            getChildren()
                    .setAll(new IconText(
                            Icon.WARNING,
                            "h-warn",
                            texts.get(
                                    nodes.size() == 1 ? "review.restarts.one" : "review.restarts",
                                    Map.of("nodes", nodes))));
            nodes.forEach(node -> getChildren().add(createCheckBox(node)));
        }
        getChildren().stream()
                .filter(CheckBox.class::isInstance)
                .map(CheckBox.class::cast)
                .forEach(checkBox -> checkBox.setSelected(
                        model.rebootConsentsProperty().get().contains(checkBox.getUserData())));
        setVisible(!nodes.isEmpty());
        setManaged(!nodes.isEmpty());
    }

    private CheckBox createCheckBox(String node) {
        CheckBox checkBox = new CheckBox(texts.get("review.restarts.agree", Map.of("node", node)));
        checkBox.setId("restart-" + node);
        checkBox.setAccessibleText(checkBox.getText());
        Buttons.withHelp(checkBox, texts.get("help.restart"));
        checkBox.setUserData(node);
        checkBox.setWrapText(true);
        checkBox.setOnAction(event -> model.setRebootConsent(node, checkBox.isSelected()));
        return checkBox;
    }
}

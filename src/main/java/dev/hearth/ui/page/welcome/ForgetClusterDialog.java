// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.welcome;

import atlantafx.base.theme.Styles;
import dev.hearth.application.ForgetCluster;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ModalDialog;
import dev.hearth.ui.control.ProblemView;
import dev.hearth.ui.control.UncachedScrollPane;
import dev.hearth.ui.fx.Icon;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javafx.beans.binding.Bindings;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Asks before a cluster or draft is removed from this computer. It names everything that is deleted. */
final class ForgetClusterDialog {
    /** Maximum height of the scrollable part, in pixels. */
    private static final double MAX_LIST_HEIGHT = 330;

    private ForgetClusterDialog() {}

    /** @param name the name under which the cluster is listed */
    static ModalDialog of(ForgetClusterViewModel model, ForgetCluster.Inventory inventory, String name, Texts texts) {
        Button cancel = Buttons.of("forget-cancel", Icon.CANCELLED, texts.get("maintenance.cancel"), model::cancel);
        Button confirm = Buttons.withHelp(
                Buttons.of("forget-confirm", Icon.DELETE, texts.get("forget.confirm"), model::confirm, Styles.DANGER),
                texts.get("forget.help"));
        confirm.disableProperty()
                .bind(Bindings.createBooleanBinding(
                        () -> !model.isReady(), model.secretLossAcceptedProperty(), model.deletingProperty()));

        VBox details = new VBox(8);
        model.failureProperty().when(details.sceneProperty().isNotNull()).subscribe(failure -> {
            details.getChildren()
                    .setAll(failure.stream()
                            .map(problem -> ProblemView.of(problem, texts))
                            .toList());
            details.getChildren().addAll(describe(inventory, texts));
        });
        UncachedScrollPane scroll =
                UncachedScrollPane.focusableList("forget-details", texts.get("forget.deleted"), details);
        scroll.setMaxHeight(MAX_LIST_HEIGHT);
        scroll.prefViewportHeightProperty().bind(details.heightProperty());

        Card card = new Card(
                Icon.DELETE,
                texts.get("forget.title"),
                Labels.wrapping(texts.get("forget.text", Map.of("name", name))),
                scroll);
        if (!inventory.secrets().isEmpty()) {
            CheckBox accept = new CheckBox(texts.get("forget.accept"));
            accept.setId("forget-accept");
            accept.setAccessibleText(accept.getText());
            accept.setWrapText(true);
            accept.selectedProperty().bindBidirectional(model.secretLossAcceptedProperty());
            card.getChildren().add(Buttons.withHelp(accept, texts.get("forget.help")));
        }
        card.getChildren().add(new HBox(8, Labels.spacer(), cancel, confirm));
        return new ModalDialog("forget-dialog", card, cancel, model::cancel);
    }

    private static List<Node> describe(ForgetCluster.Inventory inventory, Texts texts) {
        List<Node> rows = new ArrayList<>();
        rows.add(Labels.wrapping(texts.get("forget.deleted"), "h-strong"));
        inventory
                .secrets()
                .forEach(secret -> rows.add(
                        new IconText(Icon.WARNING, "h-warn", texts.get("forget.secret." + secret.id()), "h-small")));
        rows.add(Labels.wrapping(texts.get("forget.folder"), "h-small"));
        rows.add(Labels.wrapping(
                (inventory.folder() + "\n" + String.join(", ", inventory.entries())).strip(), "h-mono", "h-small"));
        rows.add(Labels.wrapping(texts.get("forget.kept"), "h-strong"));
        rows.add(Labels.wrapping(texts.get("forget.kept.text"), "h-small"));
        return rows;
    }
}

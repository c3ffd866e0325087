// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.access;

import atlantafx.base.theme.Styles;
import dev.hearth.domain.secret.Secret;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.CopyableTextField;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ProblemRow;
import dev.hearth.ui.fx.Icon;
import java.util.List;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;

/** Lets the user reveal the admin password of a web UI, which is stored on this workstation, and then delete it. */
final class AdminPasswordCard extends VBox {
    private final AdminPasswordViewModel model;
    private final String cluster;
    private final Texts texts;
    private final VBox content = new VBox(8);
    private final Subscription subscription;

    /**
     * Creates the card.
     *
     * @param state the state to display, or empty to display nothing
     */
    AdminPasswordCard(
            AdminPasswordViewModel model,
            ObservableValue<Optional<AdminPasswordViewModel.State>> state,
            String cluster,
            Texts texts) {
        this.model = model;
        this.cluster = cluster;
        this.texts = texts;
        content.setId(model.login().nodeId("-card"));
        getChildren().add(new Card(Icon.LOCK, texts.get(model.login().textKey("")), content));
        subscription = state.subscribe(this::show);
    }

    /** Unsubscribes when another card replaces this one. */
    void dispose() {
        subscription.unsubscribe();
    }

    private void show(Optional<AdminPasswordViewModel.State> state) {
        boolean hadFocus =
                getScene() != null && content.lookupAll(".button").stream().anyMatch(Node::isFocused);
        content.getChildren()
                .setAll(state.map(this::contentFor).orElseGet(() -> List.of(Labels.wrapping("", "h-small"))));
        if (hadFocus) {
            content.applyCss();
            content.lookupAll(".button").stream()
                    .filter(button -> !button.getId().endsWith("-copy"))
                    .findFirst()
                    .ifPresent(Node::requestFocus);
        }
    }

    private List<Node> contentFor(AdminPasswordViewModel.State state) {
        return switch (state.phase()) {
            case UNKNOWN -> List.of(message("done.password.loading", "h-muted"));
            case NONE -> List.of(message(model.login().textKey(".none"), "h-muted"));
            case STORED ->
                List.of(
                        message(model.login().textKey(".kept")),
                        Buttons.of(
                                model.login().nodeId("-show"),
                                Icon.KEY,
                                texts.get(model.login().textKey(".show")),
                                () -> model.reveal(cluster)));
            case REVEALED ->
                List.of(
                        message("done.password.shown"),
                        passwordField(state),
                        Buttons.of(
                                model.login().nodeId("-delete"),
                                Icon.CHECK,
                                texts.get(model.login().textKey(".delete")),
                                model::requestDelete));
            case CONFIRMING_DELETE ->
                List.of(
                        passwordField(state),
                        message(model.login().textKey(".question")),
                        new HBox(
                                8,
                                Buttons.of(
                                        model.login().nodeId("-no"),
                                        Icon.BACK,
                                        texts.get("done.password.no"),
                                        model::cancelDelete),
                                Buttons.of(
                                        model.login().nodeId("-yes"),
                                        Icon.CHECK,
                                        texts.get("done.password.yes"),
                                        () -> model.delete(cluster),
                                        Styles.DANGER)));
            case DELETED ->
                List.of(new IconText(Icon.OK, "h-done", texts.get(model.login().textKey(".deleted")), "h-small"));
            case FAILED ->
                state.problem().stream()
                        .<Node>map(problem -> new ProblemRow(problem, texts))
                        .toList();
        };
    }

    private Node passwordField(AdminPasswordViewModel.State state) {
        return new CopyableTextField(
                model.login().fieldId(),
                texts.get(model.login().textKey(".name")),
                state.password().map(Secret::revealText).orElse(""),
                texts);
    }

    private Node message(String key, String... styles) {
        Node text = Labels.wrapping(texts.get(key), styles);
        text.getStyleClass().add("h-small");
        return text;
    }
}

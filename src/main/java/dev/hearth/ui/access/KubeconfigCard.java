// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.access;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.access.AccessViewModel.MergeState;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ProblemViews;
import dev.hearth.ui.fx.Icon;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;

/** Shows the cluster's API endpoint and kubeconfig file, and merges that file into the user's kubeconfig on request. */
final class KubeconfigCard extends VBox {
    private final AccessViewModel model;
    private final Texts texts;
    private final VBox mergeBox = new VBox(8);
    private final CopyableLine server;
    private final Subscription subscription;

    /**
     * Creates the card.
     *
     * @param merge the state to display, or empty to display nothing
     */
    KubeconfigCard(ClusterSpec spec, AccessViewModel model, ObservableValue<Optional<MergeState>> merge) {
        this.model = model;
        this.texts = model.texts();
        Label context = Labels.wrapping(
                texts.get(
                        spec.apiNode().isPresent() ? "done.context.own" : "done.context",
                        Map.of(
                                "context",
                                spec.name(),
                                "node",
                                spec.apiNode().map(NodeSpec::name).orElse(""))),
                "h-small");
        context.setId("done-context");
        server = new CopyableLine("done-server", "https://" + spec.addresses().vip() + ":6443", texts);
        VBox file = new VBox();
        mergeBox.setId("done-merge");
        Card card = new Card(Icon.KEY, texts.get("done.kubeconfig"), server, context, file, mergeBox);
        card.setSpacing(9);
        getChildren().add(card);
        subscription = merge.subscribe(this::show)
                .and(model.kubeconfigPathProperty()
                        .subscribe(path -> file.getChildren()
                                .setAll(
                                        path.isEmpty()
                                                ? List.of()
                                                : List.of(new CopyableLine("done-file", path, texts)))));
    }

    /** Unsubscribes when another card replaces this one. */
    void dispose() {
        subscription.unsubscribe();
    }

    private void show(Optional<MergeState> state) {
        boolean hadFocus =
                getScene() != null && mergeBox.lookupAll(".button").stream().anyMatch(Node::isFocused);
        mergeBox.getChildren().setAll(state.map(this::mergeControls).orElseGet(() -> Labels.wrapping("", "h-small")));
        if (hadFocus) {
            mergeBox.lookupAll(".button").stream()
                    .findFirst()
                    .orElseGet(() -> server.lookup(".button"))
                    .requestFocus();
        }
    }

    private Node mergeControls(MergeState state) {
        return switch (state) {
            case UNKNOWN -> Labels.wrapping(texts.get("done.merge.reading"), "h-muted", "h-small");
            case OFFERED ->
                Buttons.withHelp(
                        button("done-merge-ask", "done.merge", Icon.ADD, model::requestMerge),
                        texts.get("help.done-merge-ask"));
            case CONFIRMING -> {
                Button confirm = button("done-merge-yes", "done.merge.yes", Icon.CHECK, model::merge);
                confirm.getStyleClass().add("accent");
                Label question = Labels.wrapping(model.mergeQuestion(), "h-small");
                question.setId("done-merge-question");
                yield new VBox(
                        8,
                        question,
                        new HBox(8, confirm, button("done-merge-no", "done.merge.no", Icon.BACK, model::cancelMerge)));
            }
            case RUNNING -> Labels.wrapping(texts.get("done.merge.running"), "h-muted", "h-small");
            case DONE -> mergeResultLabel(Icon.OK.create("h-done"));
            case FAILED ->
                new VBox(
                        8,
                        ProblemViews.withCopyButton(
                                mergeResultLabel(Icon.ERROR.create("h-failed")),
                                "done-merged-copy",
                                model.mergeMessageProperty()::getValue,
                                texts),
                        button("done-merge-again", "done.merge.again", Icon.RETRY, model::checkKubeconfig));
        };
    }

    private Label mergeResultLabel(Node icon) {
        Label result = Labels.wrapping(model.mergeMessageProperty().getValue(), "h-small");
        result.setId("done-merged");
        result.setGraphic(icon);
        return result;
    }

    private Button button(String id, String key, Icon icon, Runnable action) {
        return Buttons.of(id, icon, texts.get(key), action);
    }
}

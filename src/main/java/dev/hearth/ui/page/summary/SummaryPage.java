// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.summary;

import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.CachingVBox;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ProblemViews;
import dev.hearth.ui.control.UncachedScrollPane;
import dev.hearth.ui.fx.DelayedBusyIndicator;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.members.MembersCard;
import dev.hearth.ui.page.summary.SummaryViewModel.MergeState;
import dev.hearth.ui.wizard.DesktopIntegration;
import dev.hearth.ui.wizard.PageModel;
import dev.hearth.ui.wizard.WizardPage;
import java.util.Map;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** The summary page: verification results on the left, access details and next steps on the right. */
public final class SummaryPage implements WizardPage {
    private final SummaryViewModel model;
    private final Texts texts;
    private final DesktopIntegration desktop;
    private final VBox content = new CachingVBox();
    private final ObservableValue<Optional<MergeState>> merge;
    private final ObservableValue<Optional<AdminPasswordViewModel.State>> passwordState;
    private Optional<AdminPasswordCard> passwordCard = Optional.empty();
    private Optional<MembersCard> membersCard = Optional.empty();
    private final ScrollPane root = new UncachedScrollPane(content);

    public SummaryPage(SummaryViewModel model, DesktopIntegration desktop) {
        this.model = model;
        this.desktop = desktop;
        this.texts = model.texts();
        this.merge = DelayedBusyIndicator.ofOptional(
                model.mergeStateProperty(), state -> state == MergeState.UNKNOWN || state == MergeState.RUNNING);
        this.passwordState = DelayedBusyIndicator.ofOptional(
                model.password().stateProperty(), state -> state.phase() == AdminPasswordViewModel.Phase.UNKNOWN);
        root.setId("page-done");
        root.getStyleClass().addAll("h-page", "done-page");
        root.setFitToWidth(true);
        root.setFocusTraversable(true);
        root.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        content.getStyleClass().addAll("h-page", "done-content");
        model.summaryProperty().subscribe(this::show);
    }

    private void show(Optional<BuildSummary> summary) {
        content.getChildren()
                .setAll(summary.map(this::buildSummary).orElseGet(() -> label(texts.get("done.none"), "h-muted")));
    }

    private Node buildSummary(BuildSummary summary) {
        Label title = label(
                texts.get(
                        summary.ready() ? "done.ready" : "done.not-ready",
                        Map.of("name", summary.spec().name())),
                "done-title");
        title.setId("done-title");
        title.setGraphic(
                (summary.ready() ? Icon.OK : Icon.WARNING).create(summary.ready() ? "h-done" : "h-warn", "done-sign"));
        VBox header = new CachingVBox(2, title, label(model.durationText(summary), "h-muted"));

        GridPane columns = new GridPane();
        columns.setHgap(16);
        columns.getColumnConstraints().addAll(percentColumn(58), percentColumn(42));
        VBox right = new CachingVBox(16);
        PlatformSpec platform = summary.spec().platform();
        if (platform != null && !summary.webUis().links().isEmpty()) {
            right.getChildren().add(new WebUiCard(summary, platform, model, desktop));
        }
        passwordCard.ifPresent(AdminPasswordCard::dispose);
        passwordCard = platform == null
                ? Optional.empty()
                : Optional.of(new AdminPasswordCard(
                        model.password(), passwordState, summary.spec().name(), texts));
        passwordCard.ifPresent(right.getChildren()::add);
        right.getChildren().addAll(kubeconfigCard(summary), nextStepsCard(summary));
        columns.add(
                new CachingVBox(
                        16,
                        new VerificationCard(summary, texts, model.now()),
                        createMembersCard(summary),
                        new NodeFailureCard(summary, model.quorumText(summary), model.failoverTextProperty(), texts)),
                0,
                0);
        columns.add(right, 1, 0);
        return new CachingVBox(12, header, columns);
    }

    private static ColumnConstraints percentColumn(double percent) {
        ColumnConstraints column = new ColumnConstraints();
        column.setPercentWidth(percent);
        column.setFillWidth(true);
        return column;
    }

    private Region createMembersCard(BuildSummary summary) {
        membersCard.ifPresent(MembersCard::dispose);
        MembersCard card = new MembersCard("done", summary.members(), model.liveProperty(), texts);
        membersCard = Optional.of(card);
        return card;
    }

    private Region kubeconfigCard(BuildSummary summary) {
        Label file = label("", "h-mono", "h-small");
        file.setId("done-file");
        file.textProperty().bind(model.kubeconfigPathProperty());
        Label context = label(model.contextText(summary), "h-small");
        context.setId("done-context");
        VBox card = card(
                "done.kubeconfig", Icon.KEY, new CopyableLine("done-server", summary.server(), texts), context, file);
        VBox mergeBox = new CachingVBox(8);
        mergeBox.setId("done-merge");
        card.getChildren().add(mergeBox);
        merge.subscribe(state -> {
            boolean hadFocus = mergeBox.getScene() != null
                    && mergeBox.lookupAll(".button").stream().anyMatch(Node::isFocused);
            mergeBox.getChildren().setAll(state.map(this::mergeControls).orElseGet(() -> label("", "h-small")));
            if (hadFocus) {
                mergeBox.lookupAll(".button").stream()
                        .findFirst()
                        .ifPresentOrElse(Node::requestFocus, this::focusFirst);
            }
        });
        return card;
    }

    private Node mergeControls(MergeState state) {
        return switch (state) {
            case UNKNOWN -> label(texts.get("done.merge.looking"), "h-muted", "h-small");
            case OFFERED ->
                Buttons.withHelp(
                        button("done-merge-ask", "done.merge", Icon.ADD, model::requestMerge),
                        texts.get("help.done-merge-ask"));
            case CONFIRMING -> {
                Button confirm = button("done-merge-yes", "done.merge.yes", Icon.CHECK, model::merge);
                confirm.getStyleClass().add("accent");
                Label question = label(model.mergeQuestion(), "h-small");
                question.setId("done-merge-question");
                yield new CachingVBox(
                        8,
                        question,
                        new HBox(8, confirm, button("done-merge-no", "done.merge.no", Icon.BACK, model::cancelMerge)));
            }
            case RUNNING -> label(texts.get("done.merge.running"), "h-muted", "h-small");
            case DONE -> mergeResultLabel(Icon.OK.create("h-done"));
            case FAILED ->
                new CachingVBox(
                        8,
                        ProblemViews.withCopyButton(
                                mergeResultLabel(Icon.ERROR.create("h-failed")),
                                "done-merged-copy",
                                model.mergeMessageProperty()::get,
                                texts),
                        button("done-merge-again", "done.merge.again", Icon.RETRY, model::checkKubeconfig));
        };
    }

    private Label mergeResultLabel(Node icon) {
        Label result = label(model.mergeMessageProperty().get(), "h-small");
        result.setId("done-merged");
        result.setGraphic(icon);
        return result;
    }

    private Region nextStepsCard(BuildSummary summary) {
        String kubectl = "kubectl --context " + summary.context() + " ";
        return card(
                "done.next",
                Icon.NEXT,
                label(texts.get("done.next.look"), "h-small"),
                new CopyableLine("done-next-nodes", kubectl + "get nodes -o wide", texts),
                label(texts.get("done.next.pods"), "h-small"),
                new CopyableLine("done-next-pods", kubectl + "get pods -A", texts),
                label(texts.get("done.next.server"), "h-small"),
                new CopyableLine("done-next-server", "sudo k3s kubectl get nodes", texts));
    }

    private Button button(String id, String key, Icon icon, Runnable action) {
        return Buttons.of(id, icon, texts.get(key), action);
    }

    private VBox card(String key, Icon icon, Node... parts) {
        Card card = new Card(icon, texts.get(key), parts);
        card.setSpacing(9);
        return card;
    }

    private static Label label(String text, String... classes) {
        Label label = Labels.singleLine(text, classes);
        label.setWrapText(true);
        return label;
    }

    @Override
    public PageModel pageModel() {
        return model;
    }

    @Override
    public Node view() {
        return root;
    }

    @Override
    public void focusFirst() {
        root.requestFocus();
    }
}

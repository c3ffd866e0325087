// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.summary;

import dev.hearth.i18n.Texts;
import dev.hearth.ui.access.AccessCards;
import dev.hearth.ui.access.CopyableLine;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.UncachedScrollPane;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.members.MembersCard;
import dev.hearth.ui.wizard.DesktopIntegration;
import dev.hearth.ui.wizard.PageModel;
import dev.hearth.ui.wizard.WizardPage;
import java.util.Map;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** The summary page: verification results on the left, access details and next steps on the right. */
public final class SummaryPage implements WizardPage {
    private final SummaryViewModel model;
    private final Texts texts;
    private final AccessCards accessCards;
    private final VBox content = new VBox();

    private Optional<MembersCard> membersCard = Optional.empty();
    private final ScrollPane root = new UncachedScrollPane(content);

    public SummaryPage(SummaryViewModel model, DesktopIntegration desktop) {
        this.model = model;

        this.texts = model.texts();
        this.accessCards = new AccessCards(model.access(), desktop);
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
        VBox header = new VBox(2, title, label(model.durationText(summary), "h-muted"));

        GridPane columns = new GridPane();
        columns.setHgap(16);
        columns.getColumnConstraints().addAll(percentColumn(58), percentColumn(42));
        VBox right = new VBox(16);
        right.getChildren().addAll(accessCards.create(summary.spec(), summary.webUis()));
        right.getChildren().add(nextStepsCard(summary));
        columns.add(
                new VBox(
                        16,
                        new VerificationCard(summary, texts, model.now()),
                        createMembersCard(summary),
                        new NodeFailureCard(summary, model.quorumText(summary), model.failoverTextProperty(), texts)),
                0,
                0);
        columns.add(right, 1, 0);
        return new VBox(12, header, columns);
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

    private Region nextStepsCard(BuildSummary summary) {
        String kubectl = "kubectl --context " + summary.context() + " ";
        return card(
                "done.next",
                Icon.NEXT,
                label(texts.get("done.next.nodes"), "h-small"),
                new CopyableLine("done-next-nodes", kubectl + "get nodes -o wide", texts),
                label(texts.get("done.next.pods"), "h-small"),
                new CopyableLine("done-next-pods", kubectl + "get pods -A", texts),
                label(texts.get("done.next.server"), "h-small"),
                new CopyableLine("done-next-server", "sudo k3s kubectl get nodes", texts));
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

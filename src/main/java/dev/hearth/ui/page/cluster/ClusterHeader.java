// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import atlantafx.base.theme.Styles;
import dev.hearth.application.run.OperationType;
import dev.hearth.domain.cluster.ClusterHealth;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.domain.problem.Problem;
import dev.hearth.i18n.HealthText;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.componentgraph.ComponentState;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.HealthIcon;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ProblemRow;
import dev.hearth.ui.control.RelativeTime;
import dev.hearth.ui.control.TextWithButtons;
import dev.hearth.ui.fx.DelayedBusyIndicator;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.hostkey.ChangedHostKeyAction;
import dev.hearth.ui.wizard.PageId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/**
 * Summarizes the cluster's health, shows the age of that information, and lists the missing input, such as passwords,
 * that prevents a complete check.
 */
final class ClusterHeader extends VBox {
    private final ClusterViewModel model;
    private final BiConsumer<PageId, FieldPath> navigate;
    private final Texts texts;
    private final Label headline = Labels.singleLine("", "h-title");
    private final Label age = Labels.singleLine("", "h-muted", "h-small");
    private final Label health = Labels.wrapping("", "h-small");
    private final Label drift = Labels.singleLine("", "h-muted", "h-small");
    private final Button repairButton;
    private final VBox secretPrompts = new VBox(6);
    private final VBox planErrors = new VBox();
    private List<Problem> shownFailures = List.of();
    private final Button refreshButton;
    private final ObservableValue<Boolean> refreshing;

    ClusterHeader(MaintenanceViewModel maintenance, ChangedHostKeyAction keys, BiConsumer<PageId, FieldPath> navigate) {
        this.model = maintenance.cluster();
        this.navigate = navigate;
        this.texts = model.texts();
        this.refreshing = DelayedBusyIndicator.visibility(model.refreshingProperty());
        getStyleClass().add("dashboard-header");
        headline.setId("cluster-headline");
        headline.setMinWidth(0);
        health.setId("cluster-health");
        age.setId("cluster-age");
        age.setMinWidth(Region.USE_PREF_SIZE);
        secretPrompts.setId("cluster-secret-needed");
        refreshButton = Buttons.of("cluster-refresh", Icon.RETRY, texts.get("cluster.refresh"), model::refreshManually);
        Buttons.withHelp(refreshButton, texts.get("help.cluster-refresh"));
        refreshButton.setMinWidth(Region.USE_PREF_SIZE);
        drift.setId("cluster-drift");
        drift.setMinWidth(Region.USE_PREF_SIZE);
        MaintenanceControls controls = new MaintenanceControls(maintenance);
        repairButton = controls.button(OperationType.REPAIR, Styles.SMALL);
        Button upgradeButton = controls.button(OperationType.UPGRADE, Styles.SMALL);
        model.statusProperty()
                .subscribe(status -> setShown(
                        upgradeButton, status.filter(UpgradeOffer::isAvailable).isPresent()));
        HBox top = new HBox(
                8,
                headline,
                Labels.spacer(),
                age,
                refreshButton,
                controls.button(OperationType.ADD_NODE),
                controls.moreMenu());
        top.setAlignment(Pos.CENTER_LEFT);
        HBox details = new HBox(8, health, Labels.spacer(), drift, repairButton, upgradeButton);
        details.setAlignment(Pos.CENTER_LEFT);
        getChildren().addAll(top, details, planErrors, changedHostKeyRow(keys), secretPrompts);
        model.healthProperty().subscribe(value -> update());
        model.problems().subscribe(value -> update());
        model.refreshedAtProperty().subscribe(value -> update());
        model.healthCheckedAtProperty().subscribe(value -> update());
        model.specProperty().subscribe(value -> update());
        model.components().cardsProperty().subscribe(value -> update());
        refreshing.subscribe(active -> update());
        model.statusProperty().subscribe(value -> update());
        model.secretPromptsProperty().subscribe(this::showSecretPrompts);
    }

    void focusFirst() {
        refreshButton.requestFocus();
    }

    /** Updates the displayed age. Called once a second, because the age grows without any event. */
    void updateAge() {
        age.setText(model.healthCheckedAtProperty()
                .getValue()
                .map(at -> texts.get(
                        "cluster.updated", Map.of("age", RelativeTime.formatWithSeconds(at, model.now(), texts))))
                .orElse(""));
    }

    private void update() {
        Optional<ClusterHealth> value = model.healthProperty().getValue();
        Optional<ClusterSpec> spec = model.specProperty().getValue();
        Optional<ClusterStepStates> status = model.statusProperty().getValue();
        updateHeadline(spec, value);

        List<String> lines = new ArrayList<>();
        spec.ifPresentOrElse(
                clusterSpec -> value.ifPresent(found -> lines.addAll(HealthText.describe(found, clusterSpec, texts))),
                () -> lines.add(texts.get("cluster.invalid")));
        status.filter(UpgradeOffer::isAvailable).ifPresent(_ -> lines.add(texts.get("cluster.newer")));
        status.flatMap(ClusterStepStates::findOutdatedUserFiles)
                .ifPresent(files -> lines.add(texts.get("git.other-images", Map.of("files", files))));
        health.setText(String.join(" ", lines));

        int changes = model.dryRunProperty().getValue().count();
        drift.setText(refreshing.getValue() ? texts.get("cluster.checking-drift") : driftText(changes));
        setShown(repairButton, changes > 0 || !model.problems().getValue().isEmpty());

        // Rebuilding unchanged rows would take the focus from their buttons.
        if (!shownFailures.equals(model.checkFailures())) {
            shownFailures = model.checkFailures();
            planErrors
                    .getChildren()
                    .setAll(shownFailures.stream()
                            .map(problem -> new ProblemRow(problem, texts))
                            .toList());
        }
        setShown(planErrors, !shownFailures.isEmpty());
        updateAge();
    }

    /** The headline reports health only. Drift has its own label. */
    private void updateHeadline(Optional<ClusterSpec> spec, Optional<ClusterHealth> value) {
        boolean checking =
                spec.isPresent() && model.healthCheckedAtProperty().getValue().isEmpty();
        String state = value.map(this::stateKey).orElse(checking ? "checking" : "unknown");
        String title = texts.get(
                "cluster.headline", Map.of("name", model.clusterName(), "state", texts.get("cluster.state." + state)));
        // Skip the update if the title is unchanged, because every probed step triggers one and each new icon must be
        // restyled.
        if (!title.equals(headline.getText())) {
            headline.setText(title);
            headline.setGraphic(value.map(found -> HealthIcon.of(found.level(true)))
                    .orElseGet(
                            () -> checking ? Icon.SEARCH.create("h-running") : Icon.NOT_CHECKED.create("h-waiting")));
        }
    }

    private String stateKey(ClusterHealth found) {
        boolean partial = found.level(true) == ClusterHealth.Level.HEALTHY
                && model.components().cardsProperty().getValue().stream()
                        .anyMatch(card -> card.state() == ComponentState.UNKNOWN);
        return partial ? "partly" : found.level(true).name().toLowerCase(Locale.ROOT);
    }

    private String driftText(int changes) {
        if (changes > 0) {
            return texts.get("cluster.drift.found", Map.of("count", String.valueOf(changes)));
        }
        if (model.refreshedAtProperty().getValue().isEmpty()) {
            return texts.get("cluster.drift.unchecked");
        }
        boolean complete = model.secretPromptsProperty().getValue().isEmpty()
                && model.statusProperty()
                        .getValue()
                        .filter(ClusterStepStates::isInSync)
                        .isPresent();
        return texts.get(complete ? "cluster.drift.none" : "cluster.drift.partly");
    }

    private void showSecretPrompts(List<MissingSecretsPrompt> prompts) {
        secretPrompts.getChildren().setAll(prompts.isEmpty() ? List.of() : List.of(promptRow(prompts)));
        setShown(secretPrompts, !prompts.isEmpty());
        update();
    }

    /** Puts all prompts in one row, so that they do not push the components out of view. */
    private Node promptRow(List<MissingSecretsPrompt> prompts) {
        Label text = Labels.wrapping(
                prompts.size() == 1 ? promptText(prompts.getFirst()) : texts.get("cluster.secret-needed.several"),
                "h-small");
        text.setGraphic(Icon.INFO.create("h-running"));
        text.setGraphicTextGap(10);
        FlowPane buttons = new FlowPane(8, 6);
        for (MissingSecretsPrompt prompt : prompts) {
            String page = prompt.page().id();
            buttons.getChildren()
                    .add(Buttons.withHelp(
                            Buttons.of(
                                    "cluster-secret-needed-" + page,
                                    Icon.KEY,
                                    texts.get(
                                            "cluster.secret-needed.go",
                                            Map.of("page", texts.get("page." + page + ".title"))),
                                    () -> navigate.accept(prompt.page(), prompt.field()),
                                    Styles.SMALL),
                            promptText(prompt)));
        }
        return new TextWithButtons(text, buttons);
    }

    private String promptText(MissingSecretsPrompt prompt) {
        return texts.get(
                "cluster.secret-needed." + prompt.page().id(), Map.of("nodes", String.join(", ", prompt.nodes())));
    }

    private static HBox row(Node icon, Label text, Button button) {
        HBox row = new HBox(10, icon, text, Labels.spacer(), button);
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }

    /**
     * Creates the row for hosts whose SSH host key changed. Hearth sends nothing to such hosts, so it cannot check
     * them.
     */
    private Node changedHostKeyRow(ChangedHostKeyAction keys) {
        Label text = Labels.wrapping("", "h-small");
        text.textProperty()
                .bind(model.problems()
                        .map(value -> texts.get(
                                "cluster.new-key",
                                Map.of(
                                        "hosts",
                                        value.stream()
                                                .filter(ChangedHostKeyAction::isHostKeyChanged)
                                                .map(problem -> problem.args().getOrDefault("host", ""))
                                                .distinct()
                                                .collect(Collectors.joining(", "))))));
        HBox.setHgrow(text, Priority.ALWAYS);
        Button button = keys.createButton(
                "cluster-new-key", model.problems(), model.specProperty()::getValue, model::restartRefresh, "small");
        HBox row = row(Icon.WARNING.create("h-warn"), text, button);
        row.visibleProperty().bind(button.visibleProperty());
        row.managedProperty().bind(button.visibleProperty());
        return row;
    }

    private static void setShown(Region part, boolean visible) {
        part.setVisible(visible);
        part.setManaged(visible);
    }
}

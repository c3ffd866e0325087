// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.domain.cluster.ClusterHealth;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.i18n.HealthText;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.CachingVBox;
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
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/**
 * Summarizes the cluster's health, shows the age of that information, and lists the missing input, such as passwords,
 * that prevents a complete check.
 */
final class ClusterHeader extends CachingVBox {
    private final ClusterViewModel model;
    private final BiConsumer<PageId, FieldPath> navigate;
    private final Texts texts;
    private final Label headline = Labels.singleLine("", "h-title");
    private final Label age = Labels.singleLine("", "h-muted", "h-small");
    private final Label health = Labels.wrapping("", "h-small");
    private final VBox secretPrompts = new CachingVBox(6);
    private final VBox planErrors = new CachingVBox();
    private final Button refreshButton;
    private final ObservableValue<Boolean> refreshing;

    ClusterHeader(MaintenanceViewModel maintenance, ChangedHostKeyAction keys, BiConsumer<PageId, FieldPath> navigate) {
        this.model = maintenance.cluster();
        this.navigate = navigate;
        this.texts = model.texts();
        this.refreshing = DelayedBusyIndicator.visibility(model.refreshingProperty());
        getStyleClass().addAll("h-card", "run-header");
        headline.setId("cluster-headline");
        headline.setMinWidth(0);
        health.setId("cluster-health");
        age.setId("cluster-age");
        age.setMinWidth(Region.USE_PREF_SIZE);
        secretPrompts.setId("cluster-asked");
        refreshButton = Buttons.of("cluster-look", Icon.RETRY, texts.get("cluster.look"), model::refreshManually);
        Buttons.withHelp(refreshButton, texts.get("help.cluster-look"));
        refreshButton.setMinWidth(Region.USE_PREF_SIZE);
        HBox top = new HBox(12, headline, Labels.spacer(), age, refreshButton);
        top.setAlignment(Pos.CENTER_LEFT);
        getChildren()
                .addAll(
                        top,
                        new TextWithButtons(health, new MaintenanceButtons(maintenance)),
                        planErrors,
                        changedHostKeyRow(keys),
                        secretPrompts);
        model.healthProperty().subscribe(value -> update());
        model.problems().subscribe(value -> update());
        model.refreshedAtProperty().subscribe(value -> update());
        refreshing.subscribe(active -> updateAge());
        model.statusProperty().subscribe(value -> update());
        model.secretPromptsProperty().subscribe(this::showSecretPrompts);
    }

    void focusFirst() {
        refreshButton.requestFocus();
    }

    /** Updates the displayed age. Called once a second, because the age grows without any event. */
    void updateAge() {
        age.setText(
                refreshing.getValue()
                        ? texts.get("cluster.looking")
                        : model.refreshedAtProperty()
                                .getValue()
                                .map(at -> texts.get(
                                        "cluster.looked",
                                        Map.of("age", RelativeTime.formatWithSeconds(at, model.now(), texts))))
                                .orElse(""));
    }

    private void update() {
        Optional<ClusterHealth> value = model.healthProperty().getValue();
        Optional<ClusterSpec> spec = model.specProperty().getValue();
        Optional<ClusterStepStates> status = model.statusProperty().getValue();
        String name = spec.map(ClusterSpec::name).orElse("");
        boolean inSync = status.filter(ClusterStepStates::isInSync).isPresent();
        boolean partiallyChecked = !model.secretPromptsProperty().getValue().isEmpty();
        String title = texts.get(
                "cluster.headline",
                Map.of(
                        "name",
                        name,
                        "state",
                        value.isEmpty()
                                ? texts.get("cluster.state.unknown")
                                : inSync && partiallyChecked && value.get().level(true) == ClusterHealth.Level.HEALTHY
                                        ? texts.get("cluster.state.partly")
                                        : HealthText.level(value.get(), inSync, texts)));
        // Skip the update if the title is unchanged, because every probed step triggers one and each new icon must be
        // restyled. Each health level has a distinct title, so the icon is unchanged too.
        if (!title.equals(headline.getText())) {
            headline.setText(title);
            headline.setGraphic(
                    value.isEmpty()
                            ? Icon.SEARCH.create("h-running")
                            : HealthIcon.of(value.get().level(inSync)));
        }
        List<String> lines = new ArrayList<>();
        spec.ifPresent(clusterSpec ->
                value.ifPresent(health -> lines.addAll(HealthText.describe(health, clusterSpec, texts))));
        status.flatMap(UpgradeOffer::of).ifPresent(upgrade -> lines.add(texts.get("cluster.newer")));
        status.flatMap(ClusterStepStates::findOutdatedUserFiles)
                .ifPresent(files -> lines.add(texts.get("git.other-images", Map.of("files", files))));
        health.setText(String.join(" ", lines));
        setShown(health, !lines.isEmpty());
        planErrors
                .getChildren()
                .setAll(
                        status.isPresent()
                                ? List.of()
                                : model.problems().getValue().stream()
                                        .map(problem -> new ProblemRow(problem, texts))
                                        .toList());
        setShown(planErrors, !planErrors.getChildren().isEmpty());
        updateAge();
    }

    private void showSecretPrompts(List<MissingSecretsPrompt> prompts) {
        secretPrompts.getChildren().setAll(prompts.stream().map(this::row).toList());
        setShown(secretPrompts, !prompts.isEmpty());
        update();
    }

    private Node row(MissingSecretsPrompt prompt) {
        Label text = Labels.wrapping(
                texts.get("cluster.asked." + prompt.page().id(), Map.of("nodes", String.join(", ", prompt.nodes()))),
                "h-small");
        HBox.setHgrow(text, Priority.ALWAYS);
        Button button = Buttons.of(
                "cluster-asked-" + prompt.page().id(),
                Icon.KEY,
                texts.get(
                        "cluster.asked.go",
                        Map.of("page", texts.get("page." + prompt.page().id() + ".title"))),
                () -> navigate.accept(prompt.page(), prompt.field()),
                "small");
        button.setMinWidth(Region.USE_PREF_SIZE);
        return row(Icon.INFO.create("h-running"), text, button);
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

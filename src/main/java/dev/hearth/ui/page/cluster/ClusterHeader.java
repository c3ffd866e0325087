// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.Health;
import dev.hearth.domain.problem.Field;
import dev.hearth.text.HealthText;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Age;
import dev.hearth.ui.component.Beside;
import dev.hearth.ui.component.Buttons;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.HealthMark;
import dev.hearth.ui.component.ProblemRow;
import dev.hearth.ui.component.Words;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.SteadySign;
import dev.hearth.ui.trust.NewKeys;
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

/** How the cluster is in a few sentences, how old that is, and what would let Hearth see more. */
final class ClusterHeader extends Column {
    private final ClusterViewModel model;
    private final BiConsumer<PageId, Field> go;
    private final Texts texts;
    private final Label headline = Words.line("", "h-title");
    private final Label age = Words.line("", "h-muted", "h-small");
    private final Label health = Words.of("", "h-small");
    private final VBox asked = new Column(6);
    private final VBox refusal = new Column();
    private final Button again;
    private final ObservableValue<Boolean> looks;

    ClusterHeader(AftercareViewModel aftercare, NewKeys keys, BiConsumer<PageId, Field> go) {
        this.model = aftercare.cluster();
        this.go = go;
        this.texts = model.texts();
        this.looks = SteadySign.sign(model.looksProperty());
        getStyleClass().addAll("h-card", "run-header");
        headline.setId("cluster-headline");
        headline.setMinWidth(0);
        health.setId("cluster-health");
        age.setId("cluster-age");
        age.setMinWidth(Region.USE_PREF_SIZE);
        asked.setId("cluster-asked");
        again = Buttons.of("cluster-look", Icon.RETRY, texts.get("cluster.look"), model::lookAgain);
        Buttons.says(again, texts.get("help.cluster-look"));
        again.setMinWidth(Region.USE_PREF_SIZE);
        HBox top = new HBox(12, headline, Words.gap(), age, again);
        top.setAlignment(Pos.CENTER_LEFT);
        getChildren().addAll(top, new Beside(health, new AftercareButtons(aftercare)), refusal, another(keys), asked);
        model.healthProperty().subscribe(found -> tell());
        model.problems().subscribe(found -> tell());
        model.lookedAtProperty().subscribe(found -> tell());
        looks.subscribe(on -> tick());
        model.outlookProperty().subscribe(found -> tell());
        model.askedProperty().subscribe(this::ask);
    }

    void focusFirst() {
        again.requestFocus();
    }

    /** Once a second: the age grows without anything else that happens. */
    void tick() {
        age.setText(
                looks.getValue()
                        ? texts.get("cluster.looking")
                        : model.lookedAtProperty()
                                .getValue()
                                .map(at ->
                                        texts.get("cluster.looked", Map.of("age", Age.exact(at, model.now(), texts))))
                                .orElse(""));
    }

    private void tell() {
        Optional<Health> found = model.healthProperty().getValue();
        Optional<ClusterSpec> spec = model.specProperty().getValue();
        Optional<Outlook> outlook = model.outlookProperty().getValue();
        String name = spec.map(ClusterSpec::name).orElse("");
        boolean planned = outlook.filter(Outlook::asPlanned).isPresent();
        boolean partly = !model.askedProperty().getValue().isEmpty();
        String title = texts.get(
                "cluster.headline",
                Map.of(
                        "name",
                        name,
                        "state",
                        found.isEmpty()
                                ? texts.get("cluster.state.unknown")
                                : planned && partly && found.get().level(true) == Health.Level.HEALTHY
                                        ? texts.get("cluster.state.partly")
                                        : HealthText.level(found.get(), planned, texts)));
        // Every step that was looked at tells the same again, and a picture is styled anew each time. Each level has
        // words of its own.
        if (!title.equals(headline.getText())) {
            headline.setText(title);
            headline.setGraphic(
                    found.isEmpty()
                            ? Icon.LOOKING.picture("h-running")
                            : HealthMark.of(found.get().level(planned)));
        }
        List<String> lines = new ArrayList<>();
        spec.ifPresent(some -> found.ifPresent(health -> lines.addAll(HealthText.of(health, some, texts))));
        outlook.flatMap(Patch::of).ifPresent(patch -> lines.add(texts.get("cluster.newer")));
        outlook.flatMap(Outlook::otherImages)
                .ifPresent(files -> lines.add(texts.get("git.other-images", Map.of("files", files))));
        health.setText(String.join(" ", lines));
        show(health, !lines.isEmpty());
        refusal.getChildren()
                .setAll(
                        outlook.isPresent()
                                ? List.of()
                                : model.problems().getValue().stream()
                                        .map(problem -> new ProblemRow(problem, texts))
                                        .toList());
        show(refusal, !refusal.getChildren().isEmpty());
        tick();
    }

    private void ask(List<Asked> all) {
        asked.getChildren().setAll(all.stream().map(this::row).toList());
        show(asked, !all.isEmpty());
        tell();
    }

    private Node row(Asked wanted) {
        Label text = Words.of(
                texts.get("cluster.asked." + wanted.page().id(), Map.of("nodes", String.join(", ", wanted.nodes()))),
                "h-small");
        HBox.setHgrow(text, Priority.ALWAYS);
        Button button = Buttons.of(
                "cluster-asked-" + wanted.page().id(),
                Icon.KEY,
                texts.get(
                        "cluster.asked.go",
                        Map.of("page", texts.get("page." + wanted.page().id() + ".title"))),
                () -> go.accept(wanted.page(), wanted.field()),
                "small");
        button.setMinWidth(Region.USE_PREF_SIZE);
        return row(Icon.INFO.picture("h-running"), text, button);
    }

    private static HBox row(Node picture, Label text, Button button) {
        HBox row = new HBox(10, picture, text, Words.gap(), button);
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }

    /** Machines that show another key than before are told nothing, and so nothing is seen of them. */
    private Node another(NewKeys keys) {
        Label text = Words.of("", "h-small");
        text.textProperty()
                .bind(model.problems()
                        .map(found -> texts.get(
                                "cluster.new-key",
                                Map.of(
                                        "hosts",
                                        found.stream()
                                                .filter(NewKeys::changed)
                                                .map(problem -> problem.args().getOrDefault("host", ""))
                                                .distinct()
                                                .collect(Collectors.joining(", "))))));
        HBox.setHgrow(text, Priority.ALWAYS);
        Button button = keys.button(
                "cluster-new-key", model.problems(), model.specProperty()::getValue, model::lookAnew, "small");
        HBox row = row(Icon.WARNING.picture("h-warn"), text, button);
        row.visibleProperty().bind(button.visibleProperty());
        row.managedProperty().bind(button.visibleProperty());
        return row;
    }

    private static void show(Region part, boolean yes) {
        part.setVisible(yes);
        part.setManaged(yes);
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.welcome;

import atlantafx.base.theme.Styles;
import dev.hearth.domain.cluster.Health;
import dev.hearth.domain.cluster.LastLook;
import dev.hearth.domain.problem.Problem;
import dev.hearth.port.ClusterStore.Saved;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Age;
import dev.hearth.ui.component.Buttons;
import dev.hearth.ui.component.Card;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Dialog;
import dev.hearth.ui.component.HealthMark;
import dev.hearth.ui.component.Overlay;
import dev.hearth.ui.component.PageScroll;
import dev.hearth.ui.component.ProblemRow;
import dev.hearth.ui.component.Words;
import dev.hearth.ui.fx.Fonts;
import dev.hearth.ui.fx.Hint;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.Piecemeal;
import dev.hearth.ui.fx.Ruler;
import dev.hearth.ui.page.welcome.WelcomeViewModel.Way;
import dev.hearth.ui.wizard.Page;
import dev.hearth.ui.wizard.PageLogic;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** What Hearth does, in a sentence; and the three ways to begin. */
public final class WelcomePage implements Page {
    /** Of a cluster's name, in pixels: of a longer one a tooltip has the rest. */
    private static final double NAME = 240;
    /** Size of texts, in pixels. */
    private static final double USUAL = 14;

    private final WelcomeViewModel model;
    private final Texts texts;
    private final InstantSource clock;
    private final VBox recent = new Column(6);
    private final VBox unread = new Column(8);
    private final VBox problems = new Column(8);
    private final Button create;
    private final Overlay view;
    private final Piecemeal making = new Piecemeal();

    /** @param dialogs for each way that is asked about */
    public WelcomePage(
            WelcomeViewModel model, boolean practice, Texts texts, InstantSource clock, Function<Way, Dialog> dialogs) {
        this.model = model;
        this.texts = texts;
        this.clock = clock;
        create = Buttons.of(
                "welcome-new", Icon.NEXT, texts.get("welcome.new"), model::create, Styles.ACCENT, Styles.LARGE);
        create.setContentDisplay(ContentDisplay.RIGHT);
        Card fresh = new Card(Icon.ADD, texts.get("welcome.new.title"), words("welcome.new.text"), create);
        Card play = new Card(
                Icon.PRACTICE,
                texts.get(practice ? "welcome.practice.now" : "welcome.practice.title"),
                words("welcome.practice.text"),
                Buttons.of("welcome-practice", Icon.RUN, texts.get("welcome.practice"), model::practise, Styles.LARGE));
        play.lookupAll("#welcome-practice").forEach(node -> node.setDisable(practice));
        unread.setId("unread");
        Card open = new Card(Icon.OPEN, texts.get("welcome.open.title"), recent, unread)
                .withTools(
                        Buttons.of("welcome-open-file", Icon.FILE, texts.get("welcome.open.file"), model::openFile),
                        way(Way.ADOPTION, Icon.ADOPT),
                        way(Way.KIT, Icon.KIT));
        open.setMinHeight(150);
        HBox ways = new HBox(16, fresh, play);
        for (Card card : List.of(fresh, play)) {
            HBox.setHgrow(card, Priority.ALWAYS);
            card.setPrefWidth(360);
        }
        VBox head = new Column(
                8,
                Words.of(texts.get("welcome.title"), "h-display"),
                Words.of(texts.get("welcome.text"), "h-lead", "h-muted"));
        VBox column = new Column(20, head, problems, ways, open);
        column.setMaxWidth(820);
        HBox centred = new HBox(column);
        HBox.setHgrow(column, Priority.ALWAYS);
        centred.setAlignment(Pos.TOP_CENTER);
        column.setPadding(new Insets(36, 16, 16, 16));
        view = new Overlay(PageScroll.around(centred));
        model.askedProperty()
                .subscribe(asked -> asked.ifPresentOrElse(way -> ask(() -> dialogs.apply(way)), () -> {
                    making.forget();
                    view.hide();
                }));
        recent.setId("recent");
        model.recentProperty().addListener((all, was, is) -> show(is));
        model.begunProperty()
                .addListener((all, was, is) -> show(model.recentProperty().get()));
        model.problems().addListener((all, was, is) -> show());
        model.unreadProperty().addListener((all, was, is) -> show());
        show(model.recentProperty().get());
        show();
    }

    /** What a way is; the buttons below stand in one row, however long the words are. */
    private Label words(String key) {
        Label label = Words.of(texts.get(key), "h-muted");
        label.setAlignment(Pos.TOP_LEFT);
        label.setMaxHeight(Double.MAX_VALUE);
        VBox.setVgrow(label, Priority.ALWAYS);
        return label;
    }

    @Override
    public PageLogic logic() {
        return model;
    }

    @Override
    public Node view() {
        return view;
    }

    @Override
    public void focusFirst() {
        create.requestFocus();
    }

    /** A form is made in one event and drawn in the next. */
    private void ask(Supplier<Dialog> form) {
        making.begin(() -> {
            Dialog dialog = form.get();
            making.then(() -> view.show(dialog));
        });
    }

    private Button way(Way way, Icon icon) {
        return Buttons.of("welcome-" + way.id(), icon, texts.get("welcome.open." + way.id()), () -> model.ask(way));
    }

    private void show() {
        problems.getChildren()
                .setAll(model.problems().getValue().stream()
                        .map(problem -> new ProblemRow(problem, texts))
                        .toList());
        problems.setManaged(!problems.getChildren().isEmpty());
        // What was just tried to open is said above already.
        List<Problem> left = model.unreadProperty().get().stream()
                .filter(some -> model.problems().getValue().stream()
                        .noneMatch(said ->
                                said.code() == some.code() && said.args().equals(some.args())))
                .toList();
        unread.getChildren()
                .setAll(left.stream()
                        .map(problem -> new ProblemRow(problem, texts))
                        .toList());
        if (!left.isEmpty()) {
            unread.getChildren().addFirst(Words.of(texts.get("welcome.unread"), "h-muted"));
        }
        unread.setManaged(!left.isEmpty());
    }

    private void show(List<Saved> clusters) {
        double names =
                Math.min(NAME, Ruler.widest(clusters.stream().map(this::name).toList(), Fonts.STRONG, USUAL));
        double nodes = Ruler.widest(clusters.stream().map(this::nodes).toList(), Fonts.TEXT, USUAL);
        recent.getChildren()
                .setAll(clusters.stream().map(saved -> row(saved, names, nodes)).toList());
        if (clusters.isEmpty()) {
            recent.getChildren().add(Words.of(texts.get("welcome.open.none"), "h-muted"));
        }
    }

    private String name(Saved saved) {
        return saved.name().isEmpty() ? texts.get("welcome.open.unnamed") : saved.name();
    }

    private String nodes(Saved saved) {
        return texts.get(
                saved.nodes() == 1 ? "nodes.summary.one" : "nodes.summary",
                Map.of("count", String.valueOf(saved.nodes())));
    }

    private static Label wide(double width, Label label) {
        label.setMinWidth(width);
        label.setMaxWidth(width);
        return label;
    }

    /** @param names width of the column, in pixels, and of the next */
    private Node row(Saved saved, double names, double counts) {
        String name = name(saved);
        String nodes = nodes(saved);
        Label state = state(saved);
        String age = texts.get("welcome.open.saved", Map.of("age", age(saved.savedAt())));
        HBox row = new HBox(
                14,
                (saved.builtAt().isPresent() ? Icon.CLUSTER : Icon.FILE).picture("h-accent"),
                wide(names, Words.line(name, "h-strong")),
                wide(counts, Words.line(nodes, "h-muted")),
                state,
                Words.gap(),
                Words.line(age, "h-muted", "h-small"));
        row.setAlignment(Pos.CENTER_LEFT);
        Button button = new Button();
        button.setGraphic(row);
        Hint.on(button, Ruler.widest(List.of(name), Fonts.STRONG, USUAL) > names ? name : "");
        button.setId("open-" + (saved.name().isEmpty() ? "unnamed" : saved.name()));
        button.setAccessibleText(name + ", " + nodes + ", " + state.getText() + ", " + age);
        button.setMaxWidth(Double.MAX_VALUE);
        button.getStyleClass().addAll(Styles.FLAT, "h-recent");
        button.setOnAction(event -> model.open(saved));
        return button;
    }

    /** How it was when Hearth last looked, and how long ago that is. */
    private Label state(Saved saved) {
        Optional<Instant> begun =
                Optional.ofNullable(model.begunProperty().get().get(saved.name()));
        if (begun.isPresent()) {
            Label state = Words.line(texts.get("welcome.open.begun", Map.of("age", age(begun.get()))), "h-state");
            state.setGraphic(Icon.PENDING.picture("h-running"));
            return state;
        } else if (saved.looked().isEmpty()) {
            return Words.line(
                    saved.builtAt()
                            .map(at -> texts.get("welcome.open.built", Map.of("age", age(at))))
                            .orElse(texts.get("welcome.open.draft")),
                    "h-state",
                    "h-muted");
        }
        LastLook look = saved.looked().get();
        boolean fewer = look.level() == Health.Level.DEGRADED && look.voting() < look.servers();
        Label state = Words.line(
                texts.get(
                        "welcome.open."
                                + (fewer ? "voting" : look.level().name().toLowerCase(Locale.ROOT)),
                        Map.of(
                                "voting",
                                String.valueOf(look.voting()),
                                "servers",
                                String.valueOf(look.servers()),
                                "age",
                                age(look.at()))),
                "h-state");
        state.setGraphic(HealthMark.of(look.level()));
        return state;
    }

    private String age(Instant at) {
        return Age.of(at, clock.instant(), texts);
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import atlantafx.base.theme.Styles;
import dev.hearth.domain.cluster.Mend;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.run.Event;
import dev.hearth.port.Diagnosis;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Offer;
import dev.hearth.port.Preflight.Status;
import dev.hearth.text.ProblemText;
import dev.hearth.text.Texts;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.kit.Accessible;
import dev.hearth.ui.kit.AtOnce;
import dev.hearth.ui.kit.Clipped;
import dev.hearth.ui.kit.FakeDesktop;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.Ui;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class CausesTest {
    private static final Finding CLOCK = new Finding(
                    "time.skew",
                    "node2",
                    Status.BLOCKING,
                    "7 min",
                    Problem.blocking(
                            ProblemCode.PREFLIGHT_CLOCK, Map.of("node", "node2", "found", "7 min", "required", "5 s")))
            .with(List.of(new Offer(Mend.TIME_SYNC, "node2", List.of("timedatectl set-ntp true"))));
    private static final Finding PORTS = new Finding(
            "net.mesh.ports",
            "node1",
            Status.BLOCKING,
            "node2 8472/udp",
            Problem.blocking(
                    ProblemCode.PREFLIGHT_MESH_PORTS,
                    Map.of("node", "node1", "found", "node2 8472/udp", "required", "8472/udp")));
    private static final Finding DISK = new Finding(
            "res.fsync",
            "node2",
            Status.SHOULD_FIX,
            "41.0 ms",
            Problem.warning(
                    ProblemCode.PREFLIGHT_DISK_SLOW, Map.of("node", "node2", "found", "41.0 ms", "required", "10 ms")));

    private final Story story = new Story(3);
    private final Texts texts = Texts.in(Locale.ENGLISH);
    private final List<Diagnosis.Failure> asked = new ArrayList<>();

    private Diagnosis seeing(Finding... causes) {
        return (spec, failures) -> {
            asked.addAll(failures);
            return failure -> List.of(causes);
        };
    }

    @Test
    void whatTheCardShowsIsInTheReportToo() {
        RunViewModel model = new RunViewModel(story.bench(), story.draft, texts, story::now, new AtOnce());
        Causes causes = new Causes(model, story.draft, story.bench(), Runnable::run, Runnable::run);
        story.diagnosis = seeing(CLOCK, PORTS);
        story.draft.preparedProperty().set(Optional.of(story.prepared));
        model.entered();
        story.untilJoins().fails("node2/join-server").ends(Event.Outcome.FAILED);
        String report = model.report(causes::of).orElseThrow().text();
        assertTrue(
                report.matches(
                        "(?s).*FAILED +node2/join-server\n.*likely cause: preflight-clock \\{.*found=7 min.*}\n +likely cause: preflight-mesh-ports .*"),
                report);
        assertEquals(2, report.split("likely cause", -1).length - 1, "of the step that has failed alone");
    }

    @Test
    void whatIsBehindAFailureIsLookedForAndBecomesAStepOfThePlan() {
        RunViewModel model = new RunViewModel(story.bench(), story.draft, texts, story::now, new AtOnce());
        Causes causes = new Causes(model, story.draft, story.bench(), Runnable::run, Runnable::run);
        story.diagnosis = seeing(CLOCK, DISK);
        story.draft.preparedProperty().set(Optional.of(story.prepared));
        model.begin(story.prepared);
        story.untilJoins().joining("node2/join-server", 1).fails("node2/join-server");
        int step = story.ordinal("node2/join-server");
        assertEquals(
                List.of(ProblemCode.STEP_TIMEOUT),
                asked.stream().map(failure -> failure.problem().code()).toList());
        assertEquals(
                List.of("node2"), asked.stream().map(Diagnosis.Failure::node).toList());
        assertEquals(List.of(CLOCK, DISK), causes.of(step));
        assertTrue(causes.mendable(CLOCK));
        assertFalse(causes.mendable(DISK));
        causes.mend(CLOCK);
        assertEquals(1, story.starts.size(), "while other branches go on, nothing begins");
        double reached = model.progressProperty().get();
        int lines = model.log().all().size();
        story.ends(Event.Outcome.FAILED);
        causes.mend(CLOCK);
        assertEquals(2, story.starts.size());
        assertEquals(
                Set.of("node2/time.sync"),
                model.planProperty().getValue().orElseThrow().spec().decisions().mended());
        assertEquals(
                model.planProperty().getValue(),
                story.draft.preparedProperty().get(),
                "or the page would begin the old plan when it is entered");
        assertTrue(
                model.progressProperty().get() >= reached && model.log().all().size() >= lines,
                "what was reached and said stays");
        assertEquals(Optional.empty(), causes.searchProperty().getValue().seen(), "that was about the run before");
    }

    @Test
    void pressedTwiceItBeginsOnce() {
        List<Runnable> later = new ArrayList<>();
        RunViewModel model = new RunViewModel(story.bench(), story.draft, texts, story::now, new AtOnce());
        Causes causes = new Causes(model, story.draft, story.bench(), Runnable::run, later::add);
        story.draft.preparedProperty().set(Optional.of(story.prepared));
        model.begin(story.prepared);
        story.untilJoins()
                .joining("node2/join-server", 1)
                .fails("node2/join-server")
                .ends(Event.Outcome.FAILED);
        causes.mend(CLOCK);
        causes.mend(CLOCK);
        List.copyOf(later).forEach(Runnable::run);
        assertEquals(2, story.starts.size(), "the run that failed, and one that goes on");
    }

    @Test
    void aStartThatIsRefusedForgetsNothing() {
        RunViewModel model = new RunViewModel(story.bench(), story.draft, texts, story::now, new AtOnce());
        Causes causes = new Causes(model, story.draft, story.bench(), Runnable::run, Runnable::run);
        story.diagnosis = seeing(CLOCK);
        story.draft.preparedProperty().set(Optional.of(story.prepared));
        model.begin(story.prepared);
        story.untilJoins()
                .joining("node2/join-server", 1)
                .fails("node2/join-server")
                .ends(Event.Outcome.FAILED);
        int step = story.ordinal("node2/join-server");
        story.refused = Optional.of(Problem.blocking(ProblemCode.JOURNAL_BUSY, Map.of("path", "journal.jsonl")));
        for (Runnable again : List.<Runnable>of(model::retry, () -> causes.mend(CLOCK))) {
            again.run();
            assertFalse(model.atWork());
            assertFalse(model.noticeProperty().get().isEmpty());
            assertEquals(List.of(CLOCK), causes.of(step));
            assertEquals(
                    List.of(ProblemCode.STEP_TIMEOUT),
                    model.problems().getValue().stream().map(Problem::code).toList());
        }
        story.refused = Optional.empty();
        causes.mend(CLOCK);
        assertEquals(2, story.starts.size());
        assertEquals(
                Set.of("node2/time.sync"),
                model.planProperty().getValue().orElseThrow().spec().decisions().mended());
    }

    @Test
    void nothingBeginsBehindSomebodyWhoHasLeft() {
        List<Runnable> later = new ArrayList<>();
        RunViewModel model = new RunViewModel(story.bench(), story.draft, texts, story::now, new AtOnce());
        Causes causes = new Causes(model, story.draft, story.bench(), Runnable::run, later::add);
        story.draft.preparedProperty().set(Optional.of(story.prepared));
        model.begin(story.prepared);
        story.untilJoins()
                .joining("node2/join-server", 1)
                .fails("node2/join-server")
                .ends(Event.Outcome.FAILED);
        causes.mend(CLOCK);
        model.left();
        List.copyOf(later).forEach(Runnable::run);
        assertEquals(1, story.starts.size());
        assertEquals(
                Optional.empty(),
                story.draft.preparedProperty().get(),
                "or the page would begin it when it is entered");
    }

    @Test
    void theCardSaysWhatIsMostLikelyAndWhatElseItMayBe() {
        Story told = new Story(3);
        told.diagnosis = seeing(CLOCK, PORTS, DISK);
        Stage stage = open(told, Theme.LIGHT);
        told.untilJoins().joining("node2/join-server", 1).after(294).fails("node2/join-server");
        Ui.await(
                "the cause is found",
                () -> stage.getScene().lookup("#run-card-mend") instanceof Button mend && mend.isVisible());
        assertTrue(Ui.get(() -> stage.getScene().lookup("#run-card-stop").isVisible()), "other branches go on");
        told.ends(Event.Outcome.FAILED);
        Ui.await(
                "it may be mended",
                () -> !stage.getScene().lookup("#run-card-mend").isDisabled());
        assertEquals(
                List.of(), Ui.get(() -> Accessible.nameless(stage.getScene().getRoot())));
        Screenshots.both(stage, "run-causes", theme -> {});
        assertEquals(
                List.of(),
                Ui.get(() -> Clipped.in(stage.getScene().getRoot()).stream()
                        .filter(words -> words.contains("is cut"))
                        .toList()));
        Ui.run(() -> ((Button) stage.getScene().lookup("#run-card-mend")).fire());
        Ui.await("the run goes on", () -> told.starts.size() == 2);
        Ui.await(
                "what was red has gone",
                () -> stage.getScene().lookup("#run-card-mend") == null
                        && stage.getScene().lookup(".run-problem") == null);
        Ui.run(stage::close);
    }

    @Test
    void theButtonStandsBesideTheCauseThatItPutsRight() {
        Story told = new Story(3);
        told.diagnosis = seeing(PORTS, CLOCK);
        Stage stage = open(told, Theme.LIGHT);
        told.untilJoins()
                .joining("node2/join-server", 1)
                .fails("node2/join-server")
                .ends(Event.Outcome.FAILED);
        Ui.await(
                "the cause is found",
                () -> stage.getScene().lookup("#run-card-mend") instanceof Button mend && !mend.isDisabled());
        Node mend = stage.getScene().lookup("#run-card-mend");
        List<String> beside = Ui.get(() -> mend.getParent().getChildrenUnmodifiable().stream()
                .filter(Label.class::isInstance)
                .map(label -> ((Label) label).getText())
                .toList());
        assertTrue(
                beside.contains(ProblemText.of(Objects.requireNonNull(CLOCK.problem()), texts)
                        .title()),
                beside::toString);
        assertFalse(mend.getStyleClass().contains(Styles.ACCENT), "what is most likely stays");
        assertTrue(stage.getScene().lookup("#run-card-retry").getStyleClass().contains(Styles.ACCENT));
        assertEquals(
                1,
                Ui.get(() -> stage.getScene().lookup("#run-cause-evidence").lookupAll(".run-fact"))
                        .size());
        assertEquals(
                Set.of(),
                Ui.get(() -> stage.getScene().lookup("#run-cause-evidence").lookupAll(".h-mono")),
                "its lines are not those of the first");
        Ui.run(stage::close);
    }

    private Stage open(Story told, Theme theme) {
        RunViewModel model = new RunViewModel(told.bench(), told.draft, texts, told::now, new FrameRelay());
        told.draft.preparedProperty().set(Optional.of(told.prepared));
        return Ui.get(() -> {
            RunPage page = new RunPage(
                    model,
                    new TakeOver(model, told.bench(), Runnable::run, Runnable::run),
                    told.keys(),
                    new Causes(model, told.draft, told.bench(), Runnable::run, Runnable::run),
                    new Reporting(model, new FakeDesktop(), Runnable::run, Runnable::run));
            Stage opened = Screenshots.show(theme, (Parent) page.view(), 1035, 690);
            model.entered();
            page.setMotion(false);
            return opened;
        });
    }
}

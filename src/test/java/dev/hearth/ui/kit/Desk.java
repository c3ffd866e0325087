// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.kit;

import com.sun.javafx.scene.NodeHelper;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.ForgottenPreferences;
import dev.hearth.port.PreferencesStore;
import dev.hearth.text.Texts;
import dev.hearth.ui.Workbench;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.fx.UiThread;
import dev.hearth.ui.page.run.FrameRelay;
import dev.hearth.ui.page.run.Relay;
import dev.hearth.ui.window.HearthWindow;
import dev.hearth.ui.window.Session;
import dev.hearth.ui.window.Surroundings;
import dev.hearth.ui.window.Workbenches;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Labeled;
import javafx.scene.layout.Pane;
import javafx.stage.Stage;

/**
 * The whole window as the program opens it, on a desk where nothing moves by itself: pictures of it are the same each
 * time.
 */
public final class Desk implements AutoCloseable {
    /** The smallest window that there is, in pixels. */
    public static final int SMALL_WIDTH = 1024;

    public static final int SMALL_HEIGHT = 700;

    /** A caret that blinks is on every other picture. */
    private static final String STILL = "data:text/css,.text-input{-fx-display-caret:false}";

    /** What is said while somebody waits. */
    private static final List<String> SIGNS = List.of(
            "cluster.looking",
            "connection.testing",
            "done.merge.looking",
            "done.merge.running",
            "done.password.looking",
            "git.test.running",
            "growth.looking",
            "preflight.running",
            "recovery.there.looking",
            "review.downloads.asking",
            "run.cause.looking",
            "snapshot.looking");

    public final PlayedClock clock = new PlayedClock();
    public final Keyboard keys;
    public final PreferencesStore preferences;
    public final FakeDesktop desktop = new FakeDesktop();
    private final ExecutorService background = Executors.newVirtualThreadPerTaskExecutor();
    private final HearthWindow window;
    private final Texts texts;
    private final Stage stage;
    private final Set<String> cut = new TreeSet<>();
    private PlayedBench practice;
    private boolean gone;

    /** Every event is a frame of its own, so that what is shown does not depend on how many come in one. */
    private static final class EachAlone implements Relay {
        @Override
        public <T> Consumer<T> to(Consumer<List<T>> sink) {
            return item -> UiThread.later(() -> sink.accept(List.of(item)));
        }
    }

    /** What is to be soon is at once; what is to be later never comes, because time stands still. */
    private static Runnable soon(Duration wait, Runnable task) {
        if (wait.compareTo(Duration.ofSeconds(1)) <= 0) {
            task.run();
        }
        return () -> {};
    }

    private Runnable later(Duration wait, Runnable task) {
        Future<?> asked = background.submit(() -> {
            Thread.sleep(wait);
            task.run();
            return true;
        });
        return () -> asked.cancel(true);
    }

    /** @param home what is there before practice */
    public Desk(Workbench home) {
        this(home, new ForgottenPreferences());
    }

    public Desk(Workbench home, PreferencesStore preferences) {
        this(home, preferences, Texts.in(Locale.ENGLISH));
    }

    public Desk(Workbench home, PreferencesStore preferences, Texts texts) {
        this(home, preferences, texts, false);
    }

    /** On a desk where time goes by, as it does for a person, and what happens is told frame by frame. */
    public static Desk inTime(Workbench home, Texts texts) {
        return new Desk(home, new ForgottenPreferences(), texts, true);
    }

    private Desk(Workbench home, PreferencesStore preferences, Texts texts, boolean inTime) {
        this.preferences = preferences;
        this.texts = texts;
        Workbenches benches = new Workbenches() {
            @Override
            public Workbench real() {
                return home;
            }

            @Override
            public PreferencesStore preferences() {
                return preferences;
            }

            @Override
            public Workbench practice() {
                practice = new PlayedBench(clock);
                return practice;
            }
        };
        Surroundings around = new Surroundings(
                texts,
                this::inWindow,
                background,
                inTime ? this::later : Desk::soon,
                inTime ? InstantSource.system() : clock::now,
                inTime ? new FrameRelay() : new EachAlone(),
                desktop);
        window = Ui.get(() -> new HearthWindow(benches, around, Theme.LIGHT, Screenshots.WIDTH, Screenshots.HEIGHT));
        stage = Ui.get(() -> {
            Stage shown = new Stage();
            window.scene().getStylesheets().add(STILL);
            window.scene().getPreferences().setReducedMotion(true);
            shown.setScene(window.scene());
            shown.show();
            return shown;
        });
        keys = new Keyboard(stage);
    }

    public HearthWindow window() {
        return window;
    }

    /** As somebody who waits until the first page is there. */
    public void practise() {
        Session before = window.session();
        Ui.run(window::practise);
        Ui.await("there is a homelab", () -> window.session() != before);
        Ui.await(
                "the first page is there",
                () -> ((Pane) scene().lookup(".h-page")).getChildren().stream().anyMatch(Node::isVisible));
    }

    public Stage stage() {
        return stage;
    }

    public Scene scene() {
        return window.scene();
    }

    public Node find(String id) {
        return Ui.get(
                () -> Optional.ofNullable(scene().lookup("#" + id)).orElseThrow(() -> new AssertionError("no " + id)));
    }

    /**
     * In both themes.
     *
     * @param signs of waiting that are on it; each comes after a while, and stays for a while after the answer has come
     */
    public void picture(String name, String... signs) {
        Ui.await("signs of waiting in " + name, () -> signs().equals(Set.of(signs)));
        Screenshots.both(stage, name, window.session().view()::show);
    }

    /** In the light theme alone, of what nobody waits for. */
    public void pictureInLight(String name) {
        Ui.await("nobody waits in " + name, () -> signs().isEmpty());
        Screenshots.write(scene(), name, Theme.LIGHT);
    }

    private Set<String> signs() {
        Set<String> said = scene().getRoot().lookupAll(".label").stream()
                .filter(NodeHelper::isTreeVisible)
                .map(words -> ((Labeled) words).getText())
                .collect(Collectors.toSet());
        return SIGNS.stream().filter(sign -> said.contains(texts.get(sign))).collect(Collectors.toSet());
    }

    /** The practice machines' host keys are confirmed. */
    public void trust(ClusterSpec spec) throws ProblemException, InterruptedException {
        for (NodeSpec node : spec.nodes()) {
            practice.hosts().pin(node.access(), practice.hosts().hostKey(node.access()));
        }
    }

    /** The plan of the practice draft as it is, for machines that are trusted. */
    public Workbench.Prepared plan() throws ProblemException, InterruptedException {
        ClusterSpec spec = Ui.get(() -> window.session().draft().spec()).orElseThrow();
        trust(spec);
        return practice.prepare(spec);
    }

    /** Whether it was looked what is behind a failure. */
    public boolean diagnosed() {
        return practice.diagnosed();
    }

    /** The API tells that this node does not answer any more. */
    public void away(String node) {
        practice.away(node);
    }

    /** Of the smallest window, on a screen that draws everything at 200 %; it has its usual size again afterwards. */
    public void pictureSmall(String name) {
        resize(SMALL_WIDTH, SMALL_HEIGHT);
        look(name);
        scale(2);
        picture(name);
        scale(1);
        resize(Screenshots.WIDTH, Screenshots.HEIGHT);
    }

    /** Remembers which words are cut short now, or have left the window. */
    void look(String where) {
        Ui.get(() -> Clipped.in(scene().getRoot())).forEach(words -> cut.add(where + ": " + words));
    }

    /** What {@link #look} found so far. */
    Set<String> cut() {
        return cut;
    }

    /** @param pixels for one of the window's in each direction */
    private void scale(int pixels) {
        Ui.run(() -> {
            stage.setRenderScaleX(pixels);
            stage.setRenderScaleY(pixels);
            // What was measured in half pixels would keep its size until something else asks for it.
            Screenshots.measure(scene().getRoot());
        });
    }

    public void resize(int width, int height) {
        Ui.run(() -> {
            stage.setWidth(width);
            stage.setHeight(height);
        });
        Ui.await("the window has its size", () -> scene().getWidth() == width && scene().getHeight() == height);
        Screenshots.settle(stage);
    }

    /** As the toolkit does it, which runs nothing more once the last window is gone. */
    private void inWindow(Runnable task) {
        UiThread.executor().execute(() -> {
            if (!gone) {
                task.run();
            }
        });
    }

    @Override
    public void close() {
        clock.release();
        Ui.get(() -> {
                    stage.close();
                    return window.close();
                })
                .join();
        Ui.run(() -> gone = true);
        background.shutdownNow();
    }
}

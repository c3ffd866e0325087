// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import dev.hearth.domain.problem.Problem;
import dev.hearth.port.Preferences;
import dev.hearth.ui.Workbench;
import dev.hearth.ui.component.Overlay;
import dev.hearth.ui.fx.Piecemeal;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.preferences.PreferencesDialog;
import dev.hearth.ui.preferences.PreferencesViewModel;
import dev.hearth.ui.wizard.PageId;
import dev.hearth.ui.wizard.Switchboard;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javafx.scene.Scene;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import javafx.stage.Window;

/**
 * What is in the window, in one theme: the session of the real home, and one of practice in its place. On the window's
 * thread.
 */
public final class HearthWindow implements Switchboard {
    private final Workbenches benches;
    private final Surroundings around;
    private final StackPane place = new StackPane();
    private final Overlay root = new Overlay(place);
    private final Scene scene;
    private final Session home;
    private final Parting parting;
    private final PreferencesViewModel preferences;
    private Theme system;
    private Theme theme;
    private Session session;
    /** Whether a homelab to practise on is being made, in the background. */
    private boolean entering;

    private final Piecemeal entry = new Piecemeal();

    /**
     * Opens the session of the real home.
     *
     * @param system the desktop's theme; worn unless the user prefers one
     */
    public HearthWindow(Workbenches benches, Surroundings around, Theme system, double width, double height) {
        this.benches = benches;
        this.around = around;
        this.system = system;
        this.scene = new Scene(root, width, height);
        RestingCaret.in(scene, around.delay(), around.ui());
        preferences = new PreferencesViewModel(benches.preferences(), around.ui(), around.background());
        theme = wanted();
        theme.applyTo(scene);
        home = new Session(benches.real(), around, this);
        parting = new Parting(home, around, root);
        session = home;
        show(home);
        preferences.currentProperty().subscribe(this::heed);
        if (preferences.problem().isPresent()) {
            preferences();
        }
    }

    private Theme wanted() {
        return switch (preferences.current().look()) {
            case SYSTEM -> system;
            case LIGHT -> Theme.LIGHT;
            case DARK -> Theme.DARK;
        };
    }

    private void heed(Preferences wanted) {
        scene.getPreferences()
                .setReducedMotion(
                        switch (wanted.movement()) {
                            case SYSTEM -> null;
                            case REDUCED -> true;
                            case FULL -> false;
                        });
        dress();
    }

    private void dress() {
        theme = wanted();
        theme.applyTo(scene);
        session.view().show(theme);
    }

    /** The desktop was switched; what the user prefers is worn all the same. */
    void system(Theme switched) {
        system = switched;
        dress();
    }

    public Scene scene() {
        return scene;
    }

    /** The one that is shown. */
    public Session session() {
        return session;
    }

    /** A homelab that was practised on before is thrown away; what is planned for the real home rests meanwhile. */
    @Override
    public void practise() {
        practise(() -> {});
    }

    /** @param then is called when the homelab is open */
    void practise(Runnable then) {
        if (entering || entry.goesOn()) {
            return;
        }
        entering = true;
        // Its files are made first: what is open keeps answering meanwhile.
        around.background().execute(() -> {
            Optional<Workbench> made = Optional.empty();
            try {
                made = Optional.of(benches.practice());
            } finally {
                Optional<Workbench> homelab = made;
                around.ui().execute(() -> {
                    entering = false;
                    homelab.ifPresent(bench -> enter(bench, then));
                });
            }
        });
    }

    private void enter(Workbench homelab, Runnable then) {
        Session practice = new Session(homelab, around, this);
        // Pages that nobody sees are not made.
        practice.view().comeUp();
        entry.then(() -> practice.begin(homelab.firstDraft()));
        entry.then(() -> leave(() -> {
            put(practice);
            practice.view().applyCss();
            practice.view().comeUp();
            then.run();
        }));
    }

    @Override
    public void leavePractice() {
        leave(() -> {
            show(home);
            home.resume();
        });
    }

    /** In practice a run that goes on is ended: there is nothing to lose. */
    private void leave(Runnable then) {
        Session left = session;
        if (left == home) {
            home.rest();
            then.run();
        } else {
            left.stop(() -> {
                // Who pressed twice leaves once.
                if (session == left) {
                    then.run();
                    // Waited for elsewhere, so that what goes wrong is heard.
                    around.background().execute(left.close()::join);
                }
            });
        }
    }

    @Override
    public void wear(Theme wanted) {
        preferences.change(
                some -> some.withLook(wanted == Theme.LIGHT ? Preferences.Look.LIGHT : Preferences.Look.DARK));
    }

    @Override
    public void preferences() {
        root.show(PreferencesDialog.of(preferences, around.texts(), around.desktop(), root::hide));
    }

    /**
     * Hearth was started once more: the window comes to the front, and opens the plan file where nothing else is open.
     *
     * @return false where that start needs a window of its own
     */
    public boolean visited(Optional<Path> plan) {
        if (plan.isPresent()
                && (session != home || home.wizard().currentProperty().get() != PageId.WELCOME)) {
            return false;
        }
        if (scene.getWindow() instanceof Stage stage) {
            stage.setIconified(false);
            stage.toFront();
            stage.requestFocus();
        }
        plan.ifPresent(home::open);
        return true;
    }

    /** One dialog at a time: of a fault that follows while it is read, there is a report. */
    @Override
    public void told(Problem problem) {
        if (scene.lookup("#problem-dialog") == null) {
            root.show(ProblemDialog.of(problem, around.texts(), around.desktop(), root::hide));
        }
    }

    /**
     * Whether the window may close now. In a run the user is asked first, and so where what was entered cannot be
     * saved; {@code close} is called when that is the answer.
     */
    public boolean mayClose(Window owner, Runnable close) {
        Runnable part = () -> {
            if (parting.now(close)) {
                close.run();
            }
        };
        return session.mayClose(owner, part) && parting.now(close);
    }

    /** Saves and ends what is open, in the background, and tells when it is done. */
    public CompletableFuture<Void> close() {
        CompletableFuture<Void> home = this.home.close();
        return session == this.home ? home : CompletableFuture.allOf(home, session.close());
    }

    private void show(Session shown) {
        put(shown);
        shown.view().focusFirst();
    }

    private void put(Session shown) {
        session = shown;
        shown.view().show(theme);
        place.getChildren().setAll(shown.view());
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.access;

import dev.hearth.application.ProvideClusterAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

/**
 * The generated {@code admin} password of a web UI. It is stored on this workstation until the user has saved it
 * elsewhere, and is revealed only on request and only while the page is visible. Used only on the FX thread.
 */
final class AdminPasswordViewModel {
    /** The phases from storing the password on this workstation to deleting it. */
    enum Phase {
        /** It is not yet known whether a password is stored. */
        UNKNOWN,
        /** No password is stored on this workstation. */
        NONE,
        STORED,
        REVEALED,
        /** The user requested deletion and must confirm it. */
        CONFIRMING_DELETE,
        DELETED,
        FAILED
    }

    /**
     * @param password present while it is revealed
     * @param problem why it could not be read or deleted
     */
    record State(Phase phase, Optional<Secret> password, Optional<Problem> problem) {
        static State of(Phase phase) {
            return new State(phase, Optional.empty(), Optional.empty());
        }

        boolean isStored() {
            return phase == Phase.STORED || password.isPresent();
        }
    }

    private final WebLogin login;
    private final ProvideClusterAccess accessCluster;
    private final Executor background;
    private final Executor ui;
    private final ObjectProperty<State> state = new SimpleObjectProperty<>(State.of(Phase.UNKNOWN));
    private int generation;

    AdminPasswordViewModel(WebLogin login, ProvideClusterAccess accessCluster, Executor background, Executor ui) {
        this.login = login;
        this.accessCluster = accessCluster;
        this.background = background;
        this.ui = ui;
    }

    WebLogin login() {
        return login;
    }

    ObservableValue<State> stateProperty() {
        return state;
    }

    private Phase phase() {
        return state.get().phase();
    }

    /** Resets the state after another run, which may have produced a different password. */
    void reset() {
        generation++;
        state.set(State.of(Phase.UNKNOWN));
    }

    /** Checks whether a password is stored. */
    void checkStored(String cluster) {
        if (phase() == Phase.UNKNOWN || phase() == Phase.NONE || phase() == Phase.FAILED) {
            runInBackground(() -> State.of(login.read(accessCluster, cluster).isPresent() ? Phase.STORED : Phase.NONE));
        }
    }

    /** Passes the stored password to the receiver on the FX thread, without revealing it on screen. */
    void read(String cluster, Consumer<Secret> receiver) {
        State current = state.get();
        runInBackground(() -> {
            Optional<Secret> password = login.read(accessCluster, cluster);
            password.ifPresent(secret -> ui.execute(() -> receiver.accept(secret)));
            return password.isPresent() ? current : State.of(Phase.NONE);
        });
    }

    void reveal(String cluster) {
        if (phase() == Phase.STORED) {
            runInBackground(() -> login.read(accessCluster, cluster)
                    .map(password -> new State(Phase.REVEALED, Optional.of(password), Optional.empty()))
                    .orElseGet(() -> State.of(Phase.NONE)));
        }
    }

    /** Asks for confirmation. Nothing is deleted before {@link #delete}. */
    void requestDelete() {
        if (phase() == Phase.REVEALED) {
            state.set(new State(Phase.CONFIRMING_DELETE, state.get().password(), Optional.empty()));
        }
    }

    void cancelDelete() {
        if (phase() == Phase.CONFIRMING_DELETE) {
            state.set(new State(Phase.REVEALED, state.get().password(), Optional.empty()));
        }
    }

    void delete(String cluster) {
        if (phase() == Phase.CONFIRMING_DELETE) {
            runInBackground(() -> {
                login.delete(accessCluster, cluster);
                return State.of(Phase.DELETED);
            });
        }
    }

    /** Hides the password when the page is left. */
    void hide() {
        generation++;
        if (phase() == Phase.REVEALED || phase() == Phase.CONFIRMING_DELETE) {
            state.set(State.of(Phase.UNKNOWN));
        }
    }

    @FunctionalInterface
    private interface BlockingTask {
        State get() throws ProblemException;
    }

    private void runInBackground(BlockingTask task) {
        int startedGeneration = ++generation;
        background.execute(() -> {
            State result;
            try {
                result = task.get();
            } catch (ProblemException e) {
                result = new State(Phase.FAILED, Optional.empty(), Optional.of(e.problem()));
            }
            State next = result;
            ui.execute(() -> {
                if (startedGeneration == generation) {
                    state.set(next);
                }
            });
        });
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

/**
 * A value that is loaded in the background. Starting a new load discards the result of the previous one. Use only on
 * the FX thread.
 */
public final class AsyncValue<T> {
    private final Executor background;
    private final Executor ui;
    private final ObjectProperty<State<T>> state = new SimpleObjectProperty<>(State.idle());
    private Optional<BackgroundTask> currentTask = Optional.empty();

    /** Loads the value in the background. */
    @FunctionalInterface
    public interface Loader<T> {
        T load() throws ProblemException, InterruptedException;
    }

    /**
     * @param loading whether it is in progress
     * @param problem the reason why there is no value
     */
    public record State<T>(boolean loading, Optional<T> value, Optional<Problem> problem) {
        public static <T> State<T> idle() {
            return new State<>(false, Optional.empty(), Optional.empty());
        }
    }

    public AsyncValue(Executor background, Executor ui) {
        this.background = background;
        this.ui = ui;
    }

    public ObservableValue<State<T>> stateProperty() {
        return state;
    }

    public void load(Loader<T> loader) {
        reset();
        BackgroundTask task = new BackgroundTask(background, ui);
        currentTask = Optional.of(task);
        state.set(new State<>(true, Optional.empty(), Optional.empty()));
        task.run(() -> loadAndPublish(task, loader));
    }

    /**
     * Publishes a state even if the loader throws unexpectedly, so that pages do not keep waiting. The exception
     * propagates to the fault handler.
     */
    private void loadAndPublish(BackgroundTask task, Loader<T> loader) {
        AtomicReference<State<T>> result = new AtomicReference<>(State.idle());
        try {
            result.set(loadState(loader));
        } finally {
            task.publish(() -> {
                currentTask = Optional.empty();
                state.set(result.get());
            });
        }
    }

    private State<T> loadState(Loader<T> loader) {
        try {
            return new State<>(false, Optional.of(loader.load()), Optional.empty());
        } catch (ProblemException e) {
            return new State<>(false, Optional.empty(), Optional.of(e.problem()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return State.idle();
        }
    }

    /** Cancels any load in progress and returns to the idle state. */
    public void reset() {
        currentTask.ifPresent(BackgroundTask::cancel);
        currentTask = Optional.empty();
        state.set(State.idle());
    }
}

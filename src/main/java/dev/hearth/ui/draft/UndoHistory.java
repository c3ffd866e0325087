// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.draft;

import dev.hearth.domain.cluster.ClusterDraft;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BiFunction;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;

/**
 * The undo history of one section of the draft, such as the network settings. An undo step is what the user perceives
 * as one action, such as editing a field or dragging a range. The editor ends a step by calling {@link #commit}.
 * Opening another draft clears the history.
 *
 * @param <T> the type of the section, which must be an immutable value
 */
public final class UndoHistory<T> {
    private static final int MAX_STEPS = 200;

    private final DraftModel model;
    private final Function<ClusterDraft, T> getter;
    private final BiFunction<ClusterDraft, T, ClusterDraft> setter;
    private final Deque<T> undoStack = new ArrayDeque<>();
    private final Deque<T> redoStack = new ArrayDeque<>();
    private final ReadOnlyBooleanWrapper undoable = new ReadOnlyBooleanWrapper(false);
    private final ReadOnlyBooleanWrapper redoable = new ReadOnlyBooleanWrapper(false);

    private T committed;

    public UndoHistory(
            DraftModel model, Function<ClusterDraft, T> getter, BiFunction<ClusterDraft, T, ClusterDraft> setter) {
        this.model = model;
        this.getter = getter;
        this.setter = setter;
        this.committed = getter.apply(model.get());
        model.draftProperty().addListener((observable, oldValue, newValue) -> updateAvailability());
        model.onOpened(this::clear);
        // Clear the history after a run, because the run has applied the draft to real machines.
        model.lastRunProperty().addListener((observable, oldValue, newValue) -> clear());
    }

    /** Records the changes since the last step as one step. */
    public void commit() {
        T value = currentValue();
        if (!value.equals(committed)) {
            undoStack.push(committed);
            if (undoStack.size() > MAX_STEPS) {
                undoStack.removeLast();
            }
            redoStack.clear();
            committed = value;
        }
        updateAvailability();
    }

    /** Records everything that the action changes as one step. */
    public void runAsStep(Runnable change) {
        commit();
        change.run();
        commit();
    }

    /** Applies a change that the user did not request, without making it undoable. */
    public void runUntracked(Runnable change) {
        commit();
        change.run();
        committed = currentValue();
        updateAvailability();
    }

    public void undo() {
        commit();
        restore(undoStack, redoStack);
    }

    public void redo() {
        commit();
        restore(redoStack, undoStack);
    }

    /** Clears the history, because the changes have been applied and must not be undone by a shortcut. */
    public void clear() {
        undoStack.clear();
        redoStack.clear();
        committed = currentValue();
        updateAvailability();
    }

    public ReadOnlyBooleanProperty undoableProperty() {
        return undoable.getReadOnlyProperty();
    }

    public ReadOnlyBooleanProperty redoableProperty() {
        return redoable.getReadOnlyProperty();
    }

    private void restore(Deque<T> from, Deque<T> to) {
        if (!from.isEmpty()) {
            T target = from.pop();
            to.push(committed);
            committed = target;
            model.edit(draft -> setter.apply(draft, target));
            updateAvailability();
        }
    }

    private T currentValue() {
        return getter.apply(model.get());
    }

    private void updateAvailability() {
        boolean hasUncommittedChange = !currentValue().equals(committed);
        undoable.set(hasUncommittedChange || !undoStack.isEmpty());
        redoable.set(!hasUncommittedChange && !redoStack.isEmpty());
    }
}

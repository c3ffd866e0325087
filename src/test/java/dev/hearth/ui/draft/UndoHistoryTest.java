// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.draft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.state.RunState;
import dev.hearth.ui.testing.UiSamples;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UndoHistoryTest {
    private final DraftModel draft = new DraftModel(ClusterDraftValidator::validate, UiSamples.draft());
    private final UndoHistory<String> history = new UndoHistory<>(draft, ClusterDraft::name, ClusterDraft::withName);

    @Test
    void treatsTypingUntilFocusLossAsOneStep() {
        FieldModel field = FieldModel.at(draft, "name", ClusterDraft::name, ClusterDraft::withName);
        field.onFocusLost(history::commit);
        List.of("h", "ho", "hou", "house").forEach(field.textProperty()::set);
        assertTrue(history.undoableProperty().get(), "typing can be undone before the field loses the focus");
        field.markTouched();
        List.of("houses", "housetop").forEach(field.textProperty()::set);
        history.undo();
        assertEquals("house", draft.get().name());
        history.undo();
        assertEquals("home", draft.get().name());
        assertFalse(history.undoableProperty().get());
        history.redo();
        history.redo();
        assertEquals("housetop", draft.get().name());
        assertFalse(history.redoableProperty().get());
    }

    @Test
    void newChangeClearsRedo() {
        history.runAsStep(() -> draft.edit(current -> current.withName("one")));
        history.undo();
        draft.edit(current -> current.withName("two"));
        assertFalse(history.redoableProperty().get());
        history.redo();
        assertEquals("two", draft.get().name());
        history.undo();
        assertEquals("home", draft.get().name());
    }

    @Test
    void undoLeavesOtherSectionsOfDraftUnchanged() {
        history.runAsStep(() -> draft.edit(current -> current.withName("one")));
        draft.edit(current -> current.withNodes(List.of()));
        history.undo();
        assertEquals(UiSamples.draft().withNodes(List.of()), draft.get());
    }

    @Test
    void doesNotRecordUntrackedChangeAsStep() {
        history.runAsStep(() -> draft.edit(current -> current.withName("one")));
        history.runUntracked(() -> draft.edit(current -> current.withName("found")));
        history.undo();
        assertEquals("home", draft.get().name());
        history.redo();
        assertEquals("found", draft.get().name());
    }

    @Test
    void clearsHistoryAfterRun() {
        history.runAsStep(() -> draft.edit(current -> current.withName("one")));
        draft.lastRunProperty().set(Optional.of(RunState.of(Plan.of(List.of(), true))));
        assertFalse(history.undoableProperty().get());
        history.undo();
        assertEquals("one", draft.get().name());
    }

    @Test
    void clearsHistoryWhenAnotherDraftIsOpened() {
        history.runAsStep(() -> draft.edit(current -> current.withName("one")));
        draft.open(UiSamples.conflictingDraft());
        assertFalse(history.undoableProperty().get());
        history.undo();
        assertEquals(UiSamples.conflictingDraft(), draft.get());
    }
}

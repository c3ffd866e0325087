// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class AsyncValueTest {
    private final Queue<Runnable> background = new ArrayDeque<>();
    private final AsyncValue<String> asyncValue = new AsyncValue<>(background::add, Runnable::run);
    private final List<AsyncValue.State<String>> states = new ArrayList<>();

    AsyncValueTest() {
        asyncValue.stateProperty().addListener((observable, oldValue, newValue) -> states.add(newValue));
    }

    @Test
    void publishesValueOnceLoaded() {
        asyncValue.load(() -> "three");
        assertTrue(state().loading());
        background.remove().run();
        assertEquals(new AsyncValue.State<>(false, Optional.of("three"), Optional.empty()), state());
    }

    @Test
    void publishesProblemWhenLoadFails() {
        Problem refused = Problem.blocking(ProblemCode.SSH_REFUSED, Map.of("host", "node1", "port", "22"));
        asyncValue.load(() -> {
            throw new ProblemException(refused);
        });
        background.remove().run();
        assertEquals(new AsyncValue.State<>(false, Optional.empty(), Optional.of(refused)), state());
    }

    @Test
    void discardsResultOfSupersededLoad() {
        asyncValue.load(() -> "old");
        asyncValue.load(() -> "new");
        background.remove().run();
        assertTrue(state().loading());
        background.remove().run();
        assertEquals(Optional.of("new"), state().value());
        asyncValue.reset();
        assertEquals(AsyncValue.State.idle(), state());
        assertTrue(states.stream().noneMatch(state -> state.value().equals(Optional.of("old"))));
    }

    @Test
    void resetsAndRethrowsOnUnexpectedException() {
        asyncValue.load(() -> {
            throw new IllegalStateException("a fault");
        });
        assertThrows(IllegalStateException.class, background.remove()::run);
        assertFalse(state().loading());
        assertEquals(AsyncValue.State.idle(), state());
    }

    private AsyncValue.State<String> state() {
        return asyncValue.stateProperty().getValue();
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.fx;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.junit.jupiter.api.Test;

/** In these tests, busy states end with an ellipsis. */
class DelayedBusyIndicatorTest {
    private final StringProperty state = new SimpleStringProperty("old");
    private final List<String> shownValues = new ArrayList<>();
    private long now;
    private Optional<ScheduledTask> scheduled = Optional.empty();

    private record ScheduledTask(long at, Runnable task) {}

    private Runnable schedule(Duration delay, Runnable task) {
        assertEquals(Optional.empty(), scheduled, "only one timer runs at a time");
        scheduled = Optional.of(new ScheduledTask(now + delay.toMillis(), task));
        return () -> scheduled = Optional.empty();
    }

    /** Advances the clock to the given number of milliseconds after the start. */
    private void advanceTo(long millis) {
        while (scheduled.filter(next -> next.at() <= millis).isPresent()) {
            ScheduledTask next = scheduled.get();
            scheduled = Optional.empty();
            now = next.at();
            next.task().run();
        }
        now = millis;
    }

    private void subscribe(UnaryOperator<String> interimValue) {
        new DelayedBusyIndicator<>("none", state, DelayedBusyIndicatorTest::isBusy, interimValue, this::schedule)
                .subscribe(value -> shownValues.add(value));
    }

    private void subscribe() {
        subscribe(UnaryOperator.identity());
    }

    @Test
    void showsFastResultWithoutIndicator() {
        subscribe();
        state.set("asks...");
        advanceTo(299);
        state.set("new");
        assertEquals(List.of("old", "new"), shownValues);
        advanceTo(5000);
        assertEquals(List.of("old", "new"), shownValues);
    }

    @Test
    void restartsDelayForNewRequest() {
        subscribe();
        state.set("asks...");
        advanceTo(299);
        state.set("new");
        state.set("asks again...");
        advanceTo(598);
        assertEquals(List.of("old", "new"), shownValues);
        advanceTo(599);
        assertEquals(List.of("old", "new", "asks again..."), shownValues);
    }

    @Test
    void showsIndicatorAfter300MillisForAtLeastOneSecond() {
        subscribe();
        state.set("asks...");
        advanceTo(299);
        assertEquals(List.of("old"), shownValues);
        advanceTo(300);
        assertEquals(List.of("old", "asks..."), shownValues);
        state.set("new");
        advanceTo(1299);
        assertEquals(List.of("old", "asks..."), shownValues);
        advanceTo(1300);
        assertEquals(List.of("old", "asks...", "new"), shownValues);
    }

    @Test
    void showsResultImmediatelyAfterMinimumVisibleTime() {
        subscribe();
        state.set("asks...");
        advanceTo(1301);
        state.set("new");
        assertEquals(List.of("old", "asks...", "new"), shownValues);
    }

    @Test
    void showsProgressImmediatelyAndOnlyLatestResult() {
        subscribe();
        state.set("1 of 9...");
        state.set("2 of 9...");
        advanceTo(300);
        state.set("3 of 9...");
        assertEquals(List.of("old", "2 of 9...", "3 of 9..."), shownValues);
        state.set("new");
        state.set("newer");
        advanceTo(1300);
        assertEquals(List.of("old", "2 of 9...", "3 of 9...", "newer"), shownValues);
    }

    @Test
    void keepsIndicatorWhenNewRequestStarts() {
        subscribe();
        state.set("asks...");
        advanceTo(300);
        state.set("new");
        state.set("asks again...");
        advanceTo(1300);
        assertEquals(List.of("old", "asks...", "asks again..."), shownValues);
        state.set("newer");
        assertEquals(List.of("old", "asks...", "asks again...", "newer"), shownValues);
    }

    @Test
    void hidesIndicatorImmediatelyOnCancel() {
        subscribe();
        state.set("asks...");
        advanceTo(300);
        state.set("none");
        assertEquals(List.of("old", "asks...", "none"), shownValues);
        state.set("asks again...");
        advanceTo(599);
        assertEquals(List.of("old", "asks...", "none"), shownValues);
        advanceTo(600);
        assertEquals(List.of("old", "asks...", "none", "asks again..."), shownValues);
    }

    @Test
    void delaysIndicatorWhenInitiallyBusy() {
        state.set("asks...");
        subscribe();
        advanceTo(299);
        assertEquals(List.of("none"), shownValues);
        advanceTo(300);
        assertEquals(List.of("none", "asks..."), shownValues);
    }

    @Test
    void showsInterimValueImmediately() {
        subscribe(previous -> "");
        state.set("asks...");
        assertEquals(List.of("old", ""), shownValues);
        advanceTo(300);
        assertEquals(List.of("old", "", "asks..."), shownValues);
    }

    private static boolean isBusy(String value) {
        return value.endsWith("...");
    }
}

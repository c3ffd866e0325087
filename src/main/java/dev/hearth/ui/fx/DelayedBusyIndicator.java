// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.fx;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import javafx.animation.PauseTransition;
import javafx.beans.value.ObservableValue;
import javafx.beans.value.ObservableValueBase;

/**
 * Delays a value for display so that busy indicators do not flicker: an indicator appears only if the wait is longer
 * than {@link #SHOW_DELAY}, and then stays long enough to be read. Program logic should use the source value, because
 * this one lags behind it. Use only on the FX thread.
 */
public final class DelayedBusyIndicator<S> extends ObservableValueBase<S> {
    /** Waits shorter than this show no indicator. */
    static final Duration SHOW_DELAY = Duration.ofMillis(300);
    /** The minimum time for which an indicator stays visible. */
    static final Duration MIN_VISIBLE_TIME = Duration.ofSeconds(1);

    private final S idle;
    private final ObservableValue<S> source;
    private final Predicate<S> isBusy;
    private final UnaryOperator<S> interimValue;
    private final BiFunction<Duration, Runnable, Runnable> scheduler;
    private S shown;
    private Optional<Runnable> cancelTimer = Optional.empty();

    /**
     * @param idle the initial value, which is also shown immediately whenever the source returns to it
     * @param interimValue maps the previously shown value to the one shown during the delay
     * @param scheduler schedules a task and returns an action that cancels it
     */
    DelayedBusyIndicator(
            S idle,
            ObservableValue<S> source,
            Predicate<S> isBusy,
            UnaryOperator<S> interimValue,
            BiFunction<Duration, Runnable, Runnable> scheduler) {
        this.idle = idle;
        this.source = source;
        this.isBusy = isBusy;
        this.interimValue = interimValue;
        this.scheduler = scheduler;
        this.shown = idle;
        source.subscribe(this::onSourceChanged);
    }

    /**
     * Returns a value that follows {@code source} but reports a busy state only after a short delay, so that fast
     * operations do not flash a busy indicator. Until then, it keeps the previous state.
     *
     * @param isBusy whether a state is displayed as a busy indicator
     * @param idle the state before any request, after a cancellation, or after switching clusters; it removes the
     *     indicator immediately
     */
    public static <S> ObservableValue<S> of(ObservableValue<S> source, Predicate<S> isBusy, S idle) {
        return new DelayedBusyIndicator<>(
                idle, source, isBusy, UnaryOperator.identity(), DelayedBusyIndicator::schedule);
    }

    /**
     * Like {@link #of}, but the value is empty during the delay, for cases where the previous state must not stay
     * visible.
     */
    public static <S> ObservableValue<Optional<S>> ofOptional(ObservableValue<S> source, Predicate<S> isBusy) {
        return new DelayedBusyIndicator<>(
                Optional.empty(),
                source.map(Optional::of),
                value -> value.filter(isBusy).isPresent(),
                previous -> Optional.empty(),
                DelayedBusyIndicator::schedule);
    }

    /** Returns whether the busy indicator should be visible. */
    public static ObservableValue<Boolean> visibility(ObservableValue<Boolean> isBusy) {
        return ofOptional(isBusy, busy -> busy).map(busy -> busy.orElse(false));
    }

    private static Runnable schedule(Duration delay, Runnable task) {
        PauseTransition transition = new PauseTransition(javafx.util.Duration.millis((double) delay.toMillis()));
        transition.setOnFinished(event -> task.run());
        transition.play();
        return transition::stop;
    }

    @Override
    public S getValue() {
        return shown;
    }

    private void onSourceChanged(S value) {
        boolean indicatorShown = isBusy.test(shown);
        if (value.equals(idle) || (!indicatorShown && !isBusy.test(value))) {
            cancelTimer.ifPresent(Runnable::run);
            cancelTimer = Optional.empty();
            show(value);
        } else if (indicatorShown && isBusy.test(value)) {
            show(value);
        } else if (cancelTimer.isEmpty()) {
            if (indicatorShown) {
                show(value);
            } else {
                startTimer(SHOW_DELAY);
                show(interimValue.apply(shown));
            }
        }
    }

    private void startTimer(Duration delay) {
        cancelTimer = Optional.of(scheduler.apply(delay, this::onTimerElapsed));
    }

    /** Shows the latest state, skipping intermediate ones. */
    private void onTimerElapsed() {
        cancelTimer = Optional.empty();
        S value = source.getValue();
        if (isBusy.test(value) && !isBusy.test(shown)) {
            startTimer(MIN_VISIBLE_TIME);
        }
        show(value);
    }

    private void show(S value) {
        shown = value;
        fireValueChangedEvent();
    }
}

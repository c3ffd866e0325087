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
 * A value as a view shows it, so that no sign of waiting flickers: one comes only when the waiting lasts, and stays
 * long enough to be read. Whoever decides something asks the value itself, which is ahead of this one. On the window's
 * thread.
 */
public final class SteadySign<S> extends ObservableValueBase<S> {
    /** Whoever gets an answer within that has not waited. */
    static final Duration BEFORE = Duration.ofMillis(300);
    /** So long a sign stays at least. */
    static final Duration LEAST = Duration.ofSeconds(1);

    private final S none;
    private final ObservableValue<S> state;
    private final Predicate<S> waits;
    private final UnaryOperator<S> meanwhile;
    private final BiFunction<Duration, Runnable, Runnable> later;
    private S shown;
    /** Ends the pause that goes on. */
    private Optional<Runnable> pause = Optional.empty();

    /**
     * @param none shown until there is something else, and at once when there is nothing any more
     * @param meanwhile what is shown while nobody knows whether the waiting lasts, by what was shown before
     * @param later runs something after a while; what it returns forgets that
     */
    SteadySign(
            S none,
            ObservableValue<S> state,
            Predicate<S> waits,
            UnaryOperator<S> meanwhile,
            BiFunction<Duration, Runnable, Runnable> later) {
        this.none = none;
        this.state = state;
        this.waits = waits;
        this.meanwhile = meanwhile;
        this.later = later;
        this.shown = none;
        state.subscribe(this::hear);
    }

    /**
     * What was shown stays until it is known whether the waiting lasts.
     *
     * @param waits whether a value is shown by a sign of waiting
     * @param none what there is as long as nobody has asked, and when that was stopped or is about another cluster: no
     *     sign outlasts it
     */
    public static <S> ObservableValue<S> of(ObservableValue<S> state, Predicate<S> waits, S none) {
        return new SteadySign<>(none, state, waits, UnaryOperator.identity(), SteadySign::played);
    }

    /** As {@link #of}, where what was shown must not stay: it is empty until it is known whether the waiting lasts. */
    public static <S> ObservableValue<Optional<S>> orNothing(ObservableValue<S> state, Predicate<S> waits) {
        return new SteadySign<>(
                Optional.empty(),
                state.map(Optional::of),
                some -> some.filter(waits).isPresent(),
                before -> Optional.empty(),
                SteadySign::played);
    }

    /** Whether there is a sign for it that somebody waits. */
    public static ObservableValue<Boolean> sign(ObservableValue<Boolean> waits) {
        return orNothing(waits, on -> on).map(on -> on.orElse(false));
    }

    private static Runnable played(Duration wait, Runnable then) {
        PauseTransition pause = new PauseTransition(javafx.util.Duration.millis((double) wait.toMillis()));
        pause.setOnFinished(done -> then.run());
        pause.play();
        return pause::stop;
    }

    @Override
    public S getValue() {
        return shown;
    }

    private void hear(S is) {
        boolean sign = waits.test(shown);
        if (is.equals(none) || (!sign && !waits.test(is))) {
            pause.ifPresent(Runnable::run);
            pause = Optional.empty();
            show(is);
        } else if (sign && waits.test(is)) {
            show(is);
        } else if (pause.isEmpty()) {
            if (sign) {
                show(is);
            } else {
                pause(BEFORE);
                show(meanwhile.apply(shown));
            }
        }
    }

    private void pause(Duration wait) {
        pause = Optional.of(later.apply(wait, this::over));
    }

    /** The newest is shown, whatever came in between. */
    private void over() {
        pause = Optional.empty();
        S is = state.getValue();
        if (waits.test(is) && !waits.test(shown)) {
            pause(LEAST);
        }
        show(is);
    }

    private void show(S is) {
        shown = is;
        fireValueChangedEvent();
    }
}

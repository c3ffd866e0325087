// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.plan;

import java.util.function.Predicate;

/**
 * The output that a step is expected to produce if nothing has changed. It lets dependent steps be probed early
 * (speculatively); their results are used only if the actual output confirms the prediction.
 *
 * @param matcher tests whether the actual output is equivalent to the prediction for the steps that use it
 */
public record ExpectedStepOutput(OutputKey<?> key, Object value, Predicate<Object> matcher) {
    public static <T> ExpectedStepOutput of(OutputKey<T> key, T value, Predicate<T> matcher) {
        return new ExpectedStepOutput(
                key, value, actual -> matcher.test(key.type().cast(actual)));
    }

    /** Returns whether the actual output is available and matches the prediction. */
    public boolean isConfirmedBy(StepOutputs outputs) {
        return outputs.find(key).filter(matcher).isPresent();
    }

    /** Returns only the key, because the value may be secret. */
    @Override
    public String toString() {
        return key.name();
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.plan;

import java.util.function.Predicate;

/**
 * What a step will hand on, if all is as it was. Others look ahead with it; what they found counts only when it proves
 * right.
 *
 * @param right whether what was handed on in the end is the same for whoever uses it
 */
public record Presumption(OutputKey<?> key, Object value, Predicate<Object> right) {
    public static <T> Presumption of(OutputKey<T> key, T value, Predicate<T> right) {
        return new Presumption(key, value, actual -> right.test(key.type().cast(actual)));
    }

    /** Whether it is known to be right by now. */
    public boolean proved(Outputs outputs) {
        return outputs.find(key).filter(right).isPresent();
    }

    /** Its key alone, because a value may be secret. */
    @Override
    public String toString() {
        return key.name();
    }
}

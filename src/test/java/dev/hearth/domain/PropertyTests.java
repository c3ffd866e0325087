// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain;

import java.util.Random;
import java.util.function.Consumer;

/**
 * Checks a property on random cases. A failure reports its seed; run with {@code -Dseed=N} to make that seed the first
 * case.
 */
public final class PropertyTests {
    private static final long FIRST_SEED = Long.getLong("seed", 20_261_122);

    private PropertyTests() {}

    public static void forAll(int cases, Consumer<Random> property) {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + cases; seed++) {
            try {
                property.accept(new Random(seed));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("with seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }
}

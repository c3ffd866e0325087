// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays random histories of operations, faults and kills against the invariants (docs/testing.md, Seeded simulation).
 */
class SimulationIT {
    /** A change to the operations or faults changes every history. docs/testing.md says what these must still find. */
    private static final List<Long> FIXED_SEEDS = LongStream.of(
                    1, 2, 3, 6, 7, 8, 9, 10, 11, 13, 14, 208, 223, 232, 275, -10, -16, -17)
            .boxed()
            .toList();

    @TempDir
    Path folder;

    @TestFactory
    Stream<DynamicTest> keepsInvariants() {
        return seeds().mapToObj(seed -> DynamicTest.dynamicTest("seed " + seed, () -> play(seed)));
    }

    /** Prints a failure at once, because Maven reports it only when a long run has ended. */
    private void play(long seed) throws Exception {
        try {
            Simulation.play(seed, folder);
        } catch (AssertionError e) {
            System.out.println(e.getMessage());
            throw e;
        }
    }

    @Test
    void replaysSameHistoryFromSameSeed() throws Exception {
        long seed = FIXED_SEEDS.getFirst();

        assertEquals(Simulation.play(seed, folder), Simulation.play(seed, folder));
    }

    private static LongStream seeds() {
        String chosen = System.getProperty("hearth.seed");
        Long seconds = Long.getLong("hearth.simulation.seconds");
        if (seconds != null) {
            Instant end = Instant.now().plus(Duration.ofSeconds(seconds));
            long first = chosen == null ? end.getEpochSecond() * 1000 : Long.parseLong(chosen);
            return LongStream.iterate(first, _ -> Instant.now().isBefore(end), seed -> seed < 0 ? 1 - seed : -seed);
        }
        return chosen == null
                ? FIXED_SEEDS.stream().mapToLong(Long::longValue)
                : Stream.of(chosen.split(",")).mapToLong(Long::parseLong);
    }
}

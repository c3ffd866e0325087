// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.state;

import dev.hearth.engine.plan.Plan;
import java.util.Comparator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Ranks steps by the weight of the longest path from the step to the end of the plan. Ties go to the earlier step. */
final class StepPriorities {
    private final long[] weights;
    private final int[] rankOf;
    private final int[] ordinalAt;
    private final long totalWeight;

    StepPriorities(Plan plan) {
        int size = plan.size();
        weights = IntStream.range(0, size)
                .mapToLong(ordinal -> plan.info(ordinal).weight())
                .toArray();
        totalWeight = LongStream.of(weights).sum();
        long[] remainingWeight = new long[size];
        for (int ordinal = size - 1; ordinal >= 0; ordinal--) {
            long longest = 0;
            for (int next : plan.successors(ordinal)) {
                longest = Math.max(longest, remainingWeight[next]);
            }
            remainingWeight[ordinal] = weights[ordinal] + longest;
        }
        ordinalAt = IntStream.range(0, size)
                .boxed()
                .sorted(Comparator.comparingLong((Integer ordinal) -> -remainingWeight[ordinal])
                        .thenComparingInt(ordinal -> ordinal))
                .mapToInt(Integer::intValue)
                .toArray();
        rankOf = new int[size];
        for (int rank = 0; rank < size; rank++) {
            rankOf[ordinalAt[rank]] = rank;
        }
    }

    long weight(int ordinal) {
        return weights[ordinal];
    }

    long totalWeight() {
        return totalWeight;
    }

    /** Returns the rank of a step, where 0 is the highest priority. */
    int rank(int ordinal) {
        return rankOf[ordinal];
    }

    int ordinal(int rank) {
        return ordinalAt[rank];
    }
}

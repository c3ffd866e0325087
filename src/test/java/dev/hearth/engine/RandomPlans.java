// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.RetryPolicy;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.engine.plan.StepLock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Generates random step graphs of varying width and depth, with all edge strengths and some locks. The same seed yields
 * the same graph.
 */
public final class RandomPlans {
    private RandomPlans() {}

    public static List<StepInfo> infos(Random random, int size) {
        int maxDistance = 1 + random.nextInt(Math.max(1, size));
        int maxEdges = 1 + random.nextInt(4);
        int locks = random.nextInt(4);
        List<StepInfo> infos = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            List<Edge> edges = new ArrayList<>();
            for (int n = random.nextInt(maxEdges + 1); i > 0 && n > 0; n--) {
                StepId dependency = id(Math.max(0, i - 1 - random.nextInt(maxDistance)));
                edges.add(
                        switch (random.nextInt(6)) {
                            case 0 -> Edge.recommended(dependency, "test");
                            case 1 -> Edge.ordering(dependency, "test");
                            default -> Edge.hard(dependency, "test");
                        });
            }
            Set<StepLock> held = new HashSet<>();
            for (int n = 0; n < locks; n++) {
                if (random.nextInt(3) == 0) {
                    held.add(StepLock.node("n" + random.nextInt(5)));
                }
            }
            RetryPolicy retryPolicy = new RetryPolicy(
                    LocalizableMessage.verbatim("world"),
                    Duration.ofMillis(500),
                    Duration.ofSeconds(random.nextInt(90)),
                    Duration.ofSeconds(10),
                    3);
            infos.add(new StepInfo(id(i), "test", null, edges, held, retryPolicy));
        }
        return infos;
    }

    public static StepId id(int number) {
        return StepId.of("s" + number);
    }
}

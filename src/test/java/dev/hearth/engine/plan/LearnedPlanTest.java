// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.ui.graph.SamplePlan;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LearnedPlanTest {
    private final Plan plan = SamplePlan.servers(3);

    @Test
    void whatWasMeasuredTakesThePlaceOfWhatIsUsual() {
        StepId slow = plan.info(plan.size() - 1).id();
        Plan learned =
                plan.learned(id -> Optional.of(took(Duration.ofMinutes(30))).filter(any -> id.equals(slow)));
        assertEquals(Duration.ofMinutes(30), learned.info(plan.size() - 1).usually());
        assertEquals(Optional.of(took(Duration.ofMinutes(30))), learned.past(plan.size() - 1));
        assertEquals(plan.info(0), learned.info(0));
        assertEquals(Optional.empty(), learned.past(0));
        assertEquals(plan.fingerprint(), learned.fingerprint(), "it is the same plan");
        assertEquals(
                plan.info(plan.size() - 1).patience().limit(),
                learned.info(plan.size() - 1).patience().limit(),
                "patience is not what was measured");
    }

    @Test
    void theLongestWayCounts() {
        int depth = 0;
        int[] deep = new int[plan.size()];
        for (int i = 0; i < plan.size(); i++) {
            deep[i] = 1;
            for (int earlier : plan.before(i)) {
                deep[i] = Math.max(deep[i], deep[earlier] + 1);
            }
            depth = Math.max(depth, deep[i]);
        }
        assertEquals(Duration.ofSeconds(10L * depth), plan.longest(step -> Duration.ofSeconds(10)));
        assertEquals(Duration.ofMinutes(5), plan.longest(step -> step == 2 ? Duration.ofMinutes(5) : Duration.ZERO));
    }

    private static Past took(Duration each) {
        return new Past(each, each, each, 1);
    }
}

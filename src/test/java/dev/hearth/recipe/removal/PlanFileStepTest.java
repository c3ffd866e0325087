// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.removal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.Concessions;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.StepId;
import dev.hearth.recipe.shared.StepIds;
import org.junit.jupiter.api.Test;

class PlanFileStepTest {
    /** A cluster that is not whole for another reason would keep the node in the plan for ever. */
    @Test
    void theNodeLeavesThePlanWhenItIsGoneWhateverElseIsAmiss() {
        Leaving world = new Leaving(3);
        Plan plan = RemovalRecipe.remove(
                world.staying(), new Removal(world.leaver(), new Concessions(true, false), new Sheet()), world.ports());
        assertTrue(needed(plan, RemovalIds.RELEASE) && needed(plan, RemovalIds.uninstall(world.leaver())));
        assertFalse(needed(plan, StepIds.VERIFY));
        assertEquals(RemovalIds.PLAN_FILE, plan.info(plan.size() - 1).id(), "last all the same");
    }

    private static boolean needed(Plan plan, StepId by) {
        return plan.needs(
                plan.ordinal(RemovalIds.PLAN_FILE).orElseThrow(),
                plan.ordinal(by).orElseThrow());
    }

    private static final class Sheet implements Paper {
        @Override
        public String place() {
            return "home.yaml";
        }

        @Override
        public boolean names(String node) {
            return true;
        }

        @Override
        public boolean strike(String node) {
            return true;
        }
    }
}

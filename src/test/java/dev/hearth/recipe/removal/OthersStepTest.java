// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.removal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.Probe;
import org.junit.jupiter.api.Test;

class OthersStepTest {
    private final Leaving world = new Leaving(3);

    @Test
    void aNodeThatThePlanHasNotIsNamed() throws Exception {
        world.runs("node1");
        assertEquals(
                "3 nodes, all in the plan",
                assertInstanceOf(Probe.Satisfied.class, new OthersStep(world.whole(), world.ports()).probe(world))
                        .evidence());
        Problem problem = assertInstanceOf(
                        Probe.Impossible.class, new OthersStep(world.staying(), world.ports()).probe(world))
                .problem();
        assertEquals(ProblemCode.NODES_OUTSIDE_PLAN, problem.code());
        assertEquals("node3 192.168.5.13", problem.args().get("found"));
    }

    @Test
    void aClusterThatNobodyCanAskKeepsNobodyFromGoingOn() throws Exception {
        assertEquals(
                "no server says which nodes there are: not known beside node1, node2",
                assertInstanceOf(Probe.Satisfied.class, new OthersStep(world.staying(), world.ports()).probe(world))
                        .evidence());
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.removal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.hearth.engine.plan.ProbeResult;
import java.util.List;
import org.junit.jupiter.api.Test;

class StopDepartingNodeStepTest {
    private static final String DISABLED_RUNNING =
            "LoadState=loaded\nUnitFileState=disabled\nActiveState=active\nSubState=running\n";
    private static final String DISABLED_STOPPED =
            "LoadState=loaded\nUnitFileState=disabled\nActiveState=inactive\nSubState=dead\n";

    @Test
    void stopsK3sOnlyWhenQuorumAllows() throws Exception {
        assertEquals(List.of("halt"), applyAndListCommands(new FakeRemovalCluster(3).withReachableNode()));
        assertEquals(
                List.of("retire"),
                applyAndListCommands(new FakeRemovalCluster(2).withReachableNode()),
                "one of two is needed until it is no member");
        FakeRemovalCluster four = new FakeRemovalCluster(4).withReachableNode();
        four.unreachable.add("node1");
        assertEquals(List.of("retire"), applyAndListCommands(four), "three of four are up, and three are needed");
    }

    @Test
    void isSatisfiedOnceServiceCannotRestart() throws Exception {
        assertInstanceOf(
                ProbeResult.Needed.class, probe(new FakeRemovalCluster(3).withReachableNode(), DISABLED_RUNNING));
        assertInstanceOf(
                ProbeResult.Satisfied.class, probe(new FakeRemovalCluster(3).withReachableNode(), DISABLED_STOPPED));
        assertInstanceOf(
                ProbeResult.Satisfied.class, probe(new FakeRemovalCluster(2).withReachableNode(), DISABLED_RUNNING));
    }

    @Test
    void skipsUnreachableNode() throws Exception {
        FakeRemovalCluster cluster = new FakeRemovalCluster(3);
        assertInstanceOf(ProbeResult.Satisfied.class, probe(cluster, DISABLED_RUNNING));
        assertEquals(List.of(), cluster.commands);
    }

    private static ProbeResult probe(FakeRemovalCluster cluster, String unit) throws Exception {
        cluster.unitState = unit;
        return new StopDepartingNodeStep(cluster.remainingSpec(), cluster.departingNode(), cluster.ports())
                .probe(cluster);
    }

    private static List<String> applyAndListCommands(FakeRemovalCluster cluster) throws Exception {
        StopDepartingNodeStep step =
                new StopDepartingNodeStep(cluster.remainingSpec(), cluster.departingNode(), cluster.ports());
        assertInstanceOf(ProbeResult.Needed.class, step.probe(cluster));
        step.apply(cluster);
        return cluster.commands;
    }
}

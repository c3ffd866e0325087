// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.removal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.plan.ProbeResult;
import java.util.List;
import org.junit.jupiter.api.Test;

class DrainNodeStepTest {
    private final FakeRemovalCluster cluster = new FakeRemovalCluster(3);
    private final DrainNodeStep step =
            new DrainNodeStep(cluster.remainingSpec(), cluster.departingNode(), cluster.ports());

    @Test
    void evictsPodsExceptDaemonSetAndFinishedPods() throws Exception {
        cluster.addPod("web", "ReplicaSet", "", "Running");
        cluster.addPod("daemon", "DaemonSet", "", "Running");
        cluster.addPod("done", "Job", "", "Succeeded");
        step.apply(cluster);
        assertEquals(List.of("web"), cluster.evicted);
        assertTrue(cluster.cordoned);
        assertInstanceOf(ProbeResult.Satisfied.class, step.probe(cluster));
    }

    @Test
    void listsPermanentLossesInAdvance() throws Exception {
        cluster.addPod("scratch", "ReplicaSet", ", volumes: [{name: tmp, emptyDir: {}}]", "Running");
        cluster.addPod("bare", "", "", "Running");
        cluster.addPod("web", "ReplicaSet", ", volumes: [{name: tmp, configMap: {name: web}}]", "Running");
        ProbeResult.Needed needed = assertInstanceOf(ProbeResult.Needed.class, step.probe(cluster));
        assertEquals(
                List.of("for good: Pod apps/scratch, emptyDir", "for good: Pod apps/bare, no controller"),
                needed.changes().stream()
                        .map(PlannedChange::subject)
                        .filter(subject -> subject.startsWith("for good"))
                        .toList());
        assertTrue(!cluster.cordoned && cluster.evicted.isEmpty(), "looking changes nothing");
    }

    @Test
    void retriesWhileDisruptionBudgetBlocks() throws Exception {
        cluster.addPod("one", "ReplicaSet", "", "Running");
        cluster.addPod("two", "ReplicaSet", "", "Running");
        cluster.blockedEvictions.put("one", 3);
        step.apply(cluster);
        assertEquals(List.of("two", "one"), cluster.evicted);
        assertTrue(cluster.elapsed.toSeconds() >= 15, cluster.elapsed::toString);
    }

    @Test
    void namesPodWhenEvictionStaysBlocked() {
        cluster.addPod("one", "ReplicaSet", "", "Running");
        cluster.blockedEvictions.put("one", Integer.MAX_VALUE);
        Problem problem =
                assertThrows(ProblemException.class, () -> step.apply(cluster)).problem();
        assertEquals(ProblemCode.EVICTION_BLOCKED, problem.code());
        assertEquals("one", problem.args().get("pod"));
        assertEquals(RetryHint.AFTER_FIX, problem.retry());
        assertEquals(List.of(), cluster.evicted);
    }

    @Test
    void skipsEvictionOnDeadNode() throws Exception {
        cluster.putServer("node3", false, false);
        cluster.addPod("web", "ReplicaSet", "", "Running");
        step.apply(cluster);
        assertEquals(List.of(), cluster.evicted);
        assertInstanceOf(ProbeResult.Satisfied.class, step.probe(cluster));
    }
}

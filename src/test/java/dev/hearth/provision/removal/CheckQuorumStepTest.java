// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.removal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.AcceptedRisks;
import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.ProbeResult;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CheckQuorumStepTest {
    @Test
    void comparesFaultToleranceBeforeAndAfter() throws Exception {
        assertEquals("removal-worsens-quorum", probeResult(new FakeRemovalCluster(3), false));
        assertEquals("2 of 2 voters, 0 may fail", probeResult(new FakeRemovalCluster(3), true));
        assertEquals(
                "3 of 3 voters, 1 may fail",
                probeResult(new FakeRemovalCluster(4), false),
                "four bear no more than three");
        assertEquals("removal-worsens-quorum", probeResult(new FakeRemovalCluster(5), false));
        assertEquals(
                "1 of 1 voters, 0 may fail",
                probeResult(new FakeRemovalCluster(2), false),
                "one bears no less than two");
    }

    @Test
    void ignoresReadyButUnreachableServer() throws Exception {
        FakeRemovalCluster cluster = new FakeRemovalCluster(3);
        cluster.unreachable.add("node2");
        assertEquals("removal-loses-quorum", probeResult(cluster, true));
    }

    @Test
    void ignoresReachableButNotReadyServer() throws Exception {
        FakeRemovalCluster cluster = new FakeRemovalCluster(3);
        cluster.putServer("node2", false, true);
        assertEquals("removal-loses-quorum", probeResult(cluster, true));
    }

    @Test
    void ignoresAgents() throws Exception {
        FakeRemovalCluster cluster = new FakeRemovalCluster(3);
        cluster.nodes.put(
                "agent", new KubernetesNode("agent", Map.of("Ready", "True"), List.of("192.168.5.19"), "v1", Map.of()));
        assertEquals("removal-worsens-quorum", probeResult(cluster, false));
    }

    @Test
    void ignoresLearners() throws Exception {
        FakeRemovalCluster cluster = new FakeRemovalCluster(3);
        cluster.putServer("node2", true, false);
        assertEquals("removal-loses-quorum", probeResult(cluster, true));
    }

    @Test
    void allowsRemovingDeadOrDeletedServer() throws Exception {
        FakeRemovalCluster dead = new FakeRemovalCluster(3);
        dead.putServer("node3", false, false);
        dead.unreachable.add("node3");
        assertEquals("2 of 2 voters, 0 may fail", probeResult(dead, false));
        dead.nodes.remove("node3");
        assertEquals("2 of 2 voters", probeResult(dead, false));
    }

    @Test
    void rejectsRemovingLastServer() throws Exception {
        FakeRemovalCluster cluster = new FakeRemovalCluster(2);
        cluster.nodes.remove("node1");
        assertEquals("last-server", probeResult(cluster, true));
    }

    /** Returns the evidence, or the problem's id. */
    private static String probeResult(FakeRemovalCluster cluster, boolean accept)
            throws ProblemException, InterruptedException {
        NodeRemoval removal = new NodeRemoval(cluster.departingNode(), new AcceptedRisks(accept, false), null);
        return switch (new CheckQuorumStep(cluster.remainingSpec(), removal, cluster.ports()).probe(cluster)) {
            case ProbeResult.Satisfied satisfied -> satisfied.evidence();
            case ProbeResult.Impossible impossible ->
                impossible.problem().code().id();
            case ProbeResult other -> other.toString();
        };
    }
}

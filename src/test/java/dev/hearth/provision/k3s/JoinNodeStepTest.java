// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.k3s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.engine.plan.StepLock;
import dev.hearth.engine.plan.UnmetDependencyException;
import dev.hearth.provision.step.StepIds;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Covers when a server counts as joined, and the join order. */
class JoinNodeStepTest {
    private final FakeControlPlane fake = new FakeControlPlane();
    private final List<NodeSpec> nodes = FakeControlPlane.spec().nodes();

    @BeforeEach
    void setUpRunningServers() throws Exception {
        fake.withFacts(1, "").withFacts(2, "").withFacts(3, "");
        fake.responses.put("unit-state k3s", FakeControlPlane.unitState("active"));
    }

    private JoinNodeStep step(int node) {
        return new JoinNodeStep(FakeControlPlane.spec(), nodes.get(node - 1), fake.ports());
    }

    @Test
    void requiresReadyVoterWithRunningService() throws Exception {
        fake.members = List.of(FakeControlPlane.member("node3", true, true));
        assertInstanceOf(ProbeResult.Satisfied.class, step(3).probe(fake));
        fake.members = List.of(FakeControlPlane.member("node3", true, false));
        assertEquals(
                "k3s active (x), Ready=True EtcdIsVoter=False",
                assertInstanceOf(ProbeResult.Needed.class, step(3).probe(fake)).reason());
        fake.members = List.of(FakeControlPlane.member("node3", false, true));
        assertInstanceOf(ProbeResult.Needed.class, step(3).probe(fake));
        fake.members = List.of(FakeControlPlane.member("node3", true, true));
        fake.responses.put("unit-state k3s", FakeControlPlane.unitState("inactive"));
        assertInstanceOf(ProbeResult.Needed.class, step(3).probe(fake));
    }

    @Test
    void joinsServersSequentiallyInPlanOrder() {
        assertTrue(step(2).info().locks().contains(StepLock.CLUSTER_MEMBERSHIP)
                && step(3).info().locks().contains(StepLock.CLUSTER_MEMBERSHIP));
        assertTrue(step(3).info().edges().contains(Edge.ordering(StepIds.join(nodes.get(1)), "learner")));
        assertTrue(step(3).info().edges().contains(Edge.hard(StepIds.VIP, "vip")));
    }

    @Test
    void waitsForEarlierServerToBecomeVoter() throws Exception {
        fake.failed.add(StepIds.join(nodes.get(1)));
        assertEquals(
                StepIds.join(nodes.get(1)),
                assertThrows(UnmetDependencyException.class, () -> step(3).probe(fake))
                        .rootFailure());
        fake.members = List.of(FakeControlPlane.member("node3", true, true));
        assertInstanceOf(ProbeResult.Satisfied.class, step(3).probe(fake), "what has joined has joined");
    }

    @Test
    void doesNotWaitForOfflineServer() throws Exception {
        FakeControlPlane firstOffline = new FakeControlPlane();
        firstOffline.withFacts(2, "").withFacts(3, "");
        firstOffline.responses.put("unit-state k3s", FakeControlPlane.unitState("inactive"));
        firstOffline.failed.add(StepIds.join(nodes.getFirst()));
        assertInstanceOf(
                ProbeResult.Needed.class,
                new JoinNodeStep(FakeControlPlane.spec(), nodes.get(2), firstOffline.ports()).probe(firstOffline));
    }
}

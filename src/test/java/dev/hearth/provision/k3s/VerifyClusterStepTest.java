// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.k3s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.provision.context.ClusterMembers;
import dev.hearth.provision.context.OutputKeys;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VerifyClusterStepTest {
    private final FakeControlPlane fake = new FakeControlPlane();
    private final VerifyClusterStep step = new VerifyClusterStep(FakeControlPlane.spec(), List.of(), fake.ports());

    private static KubernetesNode node(String name, String diskPressure) {
        return new KubernetesNode(
                name,
                Map.of("Ready", "True", "EtcdIsVoter", "True", "DiskPressure", diskPressure),
                List.of(),
                "v1",
                Map.of());
    }

    @Test
    void requiresAllPlannedNodesAndKubeVip() throws Exception {
        fake.members =
                List.of(node("node1", "False"), node("node2", "False"), FakeControlPlane.member("node3", true, false));
        assertInstanceOf(ProbeResult.Needed.class, step.probe(fake));
        fake.members = List.of(node("node1", "False"), node("node2", "False"), node("node3", "False"));
        assertInstanceOf(ProbeResult.Needed.class, step.probe(fake), "kube-vip is absent");
        fake.daemonSet = true;
        assertEquals(
                "3 Ready, 3 voters, VIP 192.168.5.200 on node1",
                assertInstanceOf(ProbeResult.Satisfied.class, step.probe(fake)).evidence());
    }

    @Test
    void toleratesNodeThatWasOfflineBeforeRemoval() throws Exception {
        fake.daemonSet = true;
        fake.members =
                List.of(node("node1", "False"), node("node2", "False"), FakeControlPlane.member("node3", false, true));
        assertInstanceOf(ProbeResult.Needed.class, step.probe(fake));
        fake.with(OutputKeys.MEMBERS_BEFORE, new ClusterMembers(fake.members, Set.of(), "node9"));
        assertEquals(
                "2 Ready, 3 voters, VIP 192.168.5.200 on node1; away as before: node3",
                assertInstanceOf(ProbeResult.Satisfied.class, step.probe(fake)).evidence());
        fake.members = List.of(
                node("node1", "False"),
                FakeControlPlane.member("node2", false, true),
                FakeControlPlane.member("node3", false, true));
        assertInstanceOf(ProbeResult.Needed.class, step.probe(fake));
    }

    @Test
    void reportsNodePressureAsCause() throws Exception {
        fake.members = List.of(node("node1", "False"), node("node2", "True"), node("node3", "False"));
        ProbeResult.Stalled stalled = assertInstanceOf(ProbeResult.Stalled.class, step.probe(fake));
        assertEquals(ProblemCode.NODE_PRESSURE, stalled.suspectedCause().code());
        assertEquals(
                Map.of("node", "node2", "pressure", "DiskPressure"),
                stalled.suspectedCause().args());
        fake.daemonSet = true;
        assertInstanceOf(ProbeResult.Satisfied.class, step.probe(fake), "what is whole is whole");
    }
}

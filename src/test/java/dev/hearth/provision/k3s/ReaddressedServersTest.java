// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.k3s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.node.K3sPaths;
import dev.hearth.port.LocalNetwork;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Covers servers whose IP address differs from the one that etcd knows. */
class ReaddressedServersTest {
    private static final String MEMBER =
            "old.config=home\nold.authority=ab12\nold.unit=k3s active\nold.data=server\nold.data=etcd\nold.address=192.168.5.";
    private final FakeControlPlane fake = new FakeControlPlane();
    private final DetectClusterStep step = new DetectClusterStep(FakeControlPlane.spec(), fake.ports());

    @BeforeEach
    void setUpThreeServers() throws Exception {
        fake.withFacts(1, MEMBER + "11\n").withFacts(2, MEMBER + "12\n").withFacts(3, MEMBER + "13\n");
        fake.responses.put("read-file " + K3sPaths.TOKEN, "K10" + FakeControlPlane.CA + "::server:secret");
        fake.responses.put("read-file " + K3sPaths.KUBECONFIG, "kind: Config");
        fake.apiResponse = Optional.of(new LocalNetwork.ApiPingResult(true, List.of(), FakeControlPlane.CA));
        fake.members = Stream.of(1, 2, 3)
                .map(i -> new KubernetesNode(
                        "node" + i,
                        Map.of("Ready", i > 1 ? "True" : "False", "EtcdIsVoter", "True"),
                        List.of("192.168.5.1" + i),
                        "v1",
                        Map.of("node-role.kubernetes.io/etcd", "true")))
                .toList();
    }

    @Test
    void archivesDataOnlyOnReaddressedServer() throws Exception {
        assertInstanceOf(ProbeResult.Satisfied.class, step.probe(fake));
        fake.withFacts(1, MEMBER + "31\n");
        assertEquals(
                List.of("node1"),
                assertInstanceOf(ProbeResult.Drifted.class, step.probe(fake)).repair().stream()
                        .map(change -> change.target())
                        .toList());
        step.apply(fake);
        assertEquals(
                List.of("node1 resign k3s"),
                fake.commands.stream().filter(each -> each.contains("resign")).toList());
    }

    @Test
    void failsWhenMajorityIsReaddressed() throws Exception {
        fake.withFacts(1, MEMBER + "31\n").withFacts(3, MEMBER + "33\n");
        Problem problem =
                assertInstanceOf(ProbeResult.Impossible.class, step.probe(fake)).problem();
        assertEquals(ProblemCode.SERVERS_MOVED, problem.code());
        assertEquals(
                Map.of(
                        "node",
                        "node2",
                        "found",
                        "node1 192.168.5.31, node3 192.168.5.33",
                        "required",
                        "node1 192.168.5.11, node3 192.168.5.13"),
                problem.args());
    }

    /** k3s gives etcd the loopback address during a cluster reset. */
    @Test
    void ignoresLoopbackAddress() throws Exception {
        fake.withFacts(1, MEMBER.replace("192.168.5.", "") + "127.0.0.1\n");
        assertInstanceOf(ProbeResult.Satisfied.class, step.probe(fake));
    }

    @Test
    void readdressedServerDoesNotCountTowardsQuorum() throws Exception {
        fake.responses.put("unit-state k3s", FakeControlPlane.unitState("activating"));
        fake.responses.put("node3 unit-state k3s", FakeControlPlane.unitState("inactive"));
        assertFalse(dev.hearth.provision.cluster.QuorumLossCheck.check(FakeControlPlane.spec(), fake.ports(), fake)
                .isPresent());
        fake.withFacts(1, MEMBER + "31\n");
        assertTrue(dev.hearth.provision.cluster.QuorumLossCheck.check(FakeControlPlane.spec(), fake.ports(), fake)
                .isPresent());
    }
}

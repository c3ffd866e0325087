// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.controlplane;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.Probe;
import dev.hearth.node.K3sPaths;
import dev.hearth.port.Network;
import dev.hearth.port.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Servers at other addresses than etcd's members know. */
class MovedTest {
    private static final String MEMBER =
            "old.config=home\nold.authority=ab12\nold.unit=k3s active\nold.data=server\nold.data=etcd\nold.address=192.168.5.";
    private final Played world = new Played();
    private final StandingStep step = new StandingStep(Played.spec(), world.ports());

    @BeforeEach
    void threeServers() throws Exception {
        world.facts(1, MEMBER + "11\n").facts(2, MEMBER + "12\n").facts(3, MEMBER + "13\n");
        world.answers.put("read-file " + K3sPaths.TOKEN, "K10" + Played.CA + "::server:secret");
        world.answers.put("read-file " + K3sPaths.KUBECONFIG, "kind: Config");
        world.vip = Optional.of(new Network.ApiAnswer(true, List.of(), Played.CA));
        world.members = Stream.of(1, 2, 3)
                .map(i -> new NodeStatus(
                        "node" + i,
                        Map.of("Ready", i > 1 ? "True" : "False", "EtcdIsVoter", "True"),
                        List.of("192.168.5.1" + i),
                        "v1",
                        Map.of("node-role.kubernetes.io/etcd", "true")))
                .toList();
    }

    @Test
    void oneOfThreePutsItsDataAsideAndTheOthersAreLeftAlone() throws Exception {
        assertInstanceOf(Probe.Satisfied.class, step.probe(world));
        world.facts(1, MEMBER + "31\n");
        assertEquals(
                List.of("node1"),
                assertInstanceOf(Probe.Drifted.class, step.probe(world)).repair().stream()
                        .map(change -> change.place())
                        .toList());
        step.act(world);
        assertEquals(
                List.of("node1 resign k3s"),
                world.asked.stream().filter(each -> each.contains("resign")).toList());
    }

    @Test
    void withoutAMajorityAnywhereNothingIsChanged() throws Exception {
        world.facts(1, MEMBER + "31\n").facts(3, MEMBER + "33\n");
        Problem problem =
                assertInstanceOf(Probe.Impossible.class, step.probe(world)).problem();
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

    /** k3s gives etcd that address while it resets it. */
    @Test
    void aLoopbackAddressIsNoneThatOthersKnow() throws Exception {
        world.facts(1, MEMBER.replace("192.168.5.", "") + "127.0.0.1\n");
        assertInstanceOf(Probe.Satisfied.class, step.probe(world));
    }

    @Test
    void aServerThatWaitsForItsOldAddressDoesNotCountAsOneThatRuns() throws Exception {
        world.answers.put("unit-state k3s", Played.unit("activating"));
        world.answers.put("node3 unit-state k3s", Played.unit("inactive"));
        assertFalse(dev.hearth.recipe.shared.LostQuorum.of(Played.spec(), world.ports(), world)
                .isPresent());
        world.facts(1, MEMBER + "31\n");
        assertTrue(dev.hearth.recipe.shared.LostQuorum.of(Played.spec(), world.ports(), world)
                .isPresent());
    }
}

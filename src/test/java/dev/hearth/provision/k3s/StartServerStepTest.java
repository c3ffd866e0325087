// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.k3s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.node.K3sPaths;
import dev.hearth.simulator.SimulatorFixtures;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Covers which servers start before the API server is ready: as many as etcd needs for quorum. */
class StartServerStepTest {
    private static final String MEMBER = "old.data=server\nold.data=etcd\n";
    private final FakeControlPlane fake = new FakeControlPlane();
    private final StartServerStep step =
            new StartServerStep(FakeControlPlane.spec(), SimulatorFixtures.RELEASES, fake.ports());

    @BeforeEach
    void setUpStoppedServers() throws Exception {
        for (int node = 1; node <= 3; node++) {
            fake.withFacts(node, "old.unit=k3s inactive\n" + MEMBER);
        }
        fake.responses.put("unit-state k3s", FakeControlPlane.unitState("inactive"));
    }

    @Test
    void startsAllStoppedMembersTogether() throws Exception {
        assertEquals(List.of("node1", "node2", "node3"), serversToStart());
        step.apply(fake);
        assertEquals(
                List.of("node1 start-unit k3s", "node2 start-unit k3s", "node3 start-unit k3s"),
                fake.commands.stream()
                        .filter(each -> each.contains("start-unit"))
                        .toList());
    }

    @Test
    void startsOthersWhenRunningServerLacksQuorum() throws Exception {
        fake.withFacts(1, "old.unit=k3s active\n" + MEMBER);
        fake.responses.put("node1 unit-state k3s", FakeControlPlane.unitState("active"));
        fake.responses.put("read-file " + K3sPaths.KUBECONFIG, "kind: Config");
        fake.unreachable.add("192.168.5.11");
        assertEquals(List.of("node2", "node3"), serversToStart());
        fake.unreachable.clear();
        assertInstanceOf(
                ProbeResult.Satisfied.class,
                step.probe(fake),
                "its API is ready: what the others have may be of before a restore");
    }

    @Test
    void leavesThirdServerToJoinStepWhenQuorumIsMet() throws Exception {
        fake.withFacts(2, "old.unit=k3s active\n" + MEMBER);
        assertEquals(List.of("node1"), serversToStart());
    }

    @Test
    void countsUnreachableServerAsOfflineMember() throws Exception {
        FakeControlPlane two = new FakeControlPlane()
                .withFacts(1, "old.unit=k3s inactive\n" + MEMBER)
                .withFacts(2, "old.unit=k3s inactive\n" + MEMBER);
        two.responses.put("unit-state k3s", FakeControlPlane.unitState("inactive"));
        assertEquals(
                List.of("node1", "node2"),
                serversToStart(
                        new StartServerStep(FakeControlPlane.spec(), SimulatorFixtures.RELEASES, two.ports()), two));
    }

    /**
     * Otherwise an interrupted first run could not resume, because its own servers would seem to belong to another
     * cluster.
     */
    @Test
    void newClusterArchivesPreviousKubeconfig() throws Exception {
        step.apply(fake);
        assertEquals(List.of(), fake.archivedKubeconfigs, "stopped is not gone");
        assertEquals(Optional.empty(), fake.pinnedReleases);
        for (int node = 1; node <= 3; node++) {
            fake.withFacts(node, "");
        }
        step.apply(fake);
        assertEquals(List.of(Path.of("kubeconfig")), fake.archivedKubeconfigs);
        assertEquals(Optional.of(SimulatorFixtures.RELEASES), fake.pinnedReleases, "nor its versions");
    }

    @Test
    void doesNotStartServerThatNeverJoined() throws Exception {
        fake.withFacts(2, "old.unit=k3s inactive\nold.data=server\n").withFacts(3, "");
        assertEquals(List.of("node1"), serversToStart());
    }

    private List<String> serversToStart() throws Exception {
        return serversToStart(step, fake);
    }

    private static List<String> serversToStart(StartServerStep step, FakeControlPlane fake) throws Exception {
        return assertInstanceOf(ProbeResult.Needed.class, step.probe(fake)).changes().stream()
                .map(PlannedChange::target)
                .toList();
    }
}

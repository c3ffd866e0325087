// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.controlplane;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.Probe;
import dev.hearth.node.K3sPaths;
import dev.hearth.practice.PracticeReleases;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which servers start before the API answers: as many as etcd needs. */
class StartServerStepTest {
    private static final String MEMBER = "old.data=server\nold.data=etcd\n";
    private final Played world = new Played();
    private final StartServerStep step = new StartServerStep(Played.spec(), PracticeReleases.ANY, world.ports());

    @BeforeEach
    void stopped() throws Exception {
        for (int node = 1; node <= 3; node++) {
            world.facts(node, "old.unit=k3s inactive\n" + MEMBER);
        }
        world.answers.put("unit-state k3s", Played.unit("inactive"));
    }

    @Test
    void membersThatWereAllStoppedStartTogether() throws Exception {
        assertEquals(List.of("node1", "node2", "node3"), starting());
        step.act(world);
        assertEquals(
                List.of("node1 start-unit k3s", "node2 start-unit k3s", "node3 start-unit k3s"),
                world.asked.stream().filter(each -> each.contains("start-unit")).toList());
    }

    @Test
    void oneThatRunsWithoutAMajorityGetsTheOthers() throws Exception {
        world.facts(1, "old.unit=k3s active\n" + MEMBER);
        world.answers.put("node1 unit-state k3s", Played.unit("active"));
        world.answers.put("read-file " + K3sPaths.KUBECONFIG, "kind: Config");
        world.silent.add("192.168.5.11");
        assertEquals(List.of("node2", "node3"), starting());
        world.silent.clear();
        assertInstanceOf(
                Probe.Satisfied.class,
                step.probe(world),
                "its API is ready: what the others have may be of before a restore");
    }

    @Test
    void whereAMajorityRunsTheThirdWaitsForItsTurn() throws Exception {
        world.facts(2, "old.unit=k3s active\n" + MEMBER);
        assertEquals(List.of("node1"), starting());
    }

    @Test
    void aServerThatCannotBeLookedAtCountsAsAMemberThatIsAway() throws Exception {
        Played two =
                new Played().facts(1, "old.unit=k3s inactive\n" + MEMBER).facts(2, "old.unit=k3s inactive\n" + MEMBER);
        two.answers.put("unit-state k3s", Played.unit("inactive"));
        assertEquals(
                List.of("node1", "node2"),
                starting(new StartServerStep(Played.spec(), PracticeReleases.ANY, two.ports()), two));
    }

    /** Else a first run that is cut off could not go on: its own servers would seem to be another cluster's. */
    @Test
    void aNewClusterDoesNotInheritTheKubeconfigOfOneBefore() throws Exception {
        step.act(world);
        assertEquals(List.of(), world.putAway, "stopped is not gone");
        assertEquals(Optional.empty(), world.settled);
        for (int node = 1; node <= 3; node++) {
            world.facts(node, "");
        }
        step.act(world);
        assertEquals(List.of(Path.of("kubeconfig")), world.putAway);
        assertEquals(Optional.of(PracticeReleases.ANY), world.settled, "nor its versions");
    }

    @Test
    void whoHasNeverBeenAMemberJoinsAlone() throws Exception {
        world.facts(2, "old.unit=k3s inactive\nold.data=server\n").facts(3, "");
        assertEquals(List.of("node1"), starting());
    }

    private List<String> starting() throws Exception {
        return starting(step, world);
    }

    private static List<String> starting(StartServerStep step, Played world) throws Exception {
        return assertInstanceOf(Probe.Needed.class, step.probe(world)).changes().stream()
                .map(Change::place)
                .toList();
    }
}

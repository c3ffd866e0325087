// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.Exhaustive;
import dev.hearth.cli.ExitCodes;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.provision.common.cluster.LonghornNode;
import dev.hearth.provision.common.cluster.StorageInventory;
import dev.hearth.simulator.fixture.InterceptedAdapters;
import dev.hearth.simulator.fixture.KillSwitch;
import dev.hearth.simulator.model.GroundTruth;
import dev.hearth.simulator.model.ReplicatedStorage;
import dev.hearth.simulator.model.UnmountedDisk;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests operations on three servers and an agent, on which the user has installed CloudNativePG and Longhorn. */
class VolumeCopiesIT extends AbstractCommandTest {
    private static final String DATABASE = "wiki/db";
    private static final String VOLUME = "photos/data";
    private static final String OPTION = "--kubelet-arg=max-pods=200";

    private ReplicatedStorage storage;

    @BeforeEach
    void buildCluster() throws Exception {
        List<ClusterDraft.Node> nodes =
                new ArrayList<>(adapters.initialDraft().nodes().subList(0, 3));
        nodes.add(nodes.getLast()
                .withText("name", "node4")
                .withText("host", "192.168.5.14")
                .withText("role", "agent"));
        startWithCluster(nodes, "control-plane");
        storage = new ReplicatedStorage(adapters.homelab().world());
    }

    @Test
    void rebootsEachNodeOnlyWhenTheOtherCopiesAreBack() throws Exception {
        deployOn("node1", "node2", "node3");
        List<Long> healthyAtCordon = new ArrayList<>();

        int exitCode =
                runWithHook("cordon", () -> healthyAtCordon.add(countHealthyCopies()), "restart-node", plan, "--all");

        assertEquals(ExitCodes.OK, exitCode, this::output);
        assertEquals(List.of(6L, 6L, 6L), healthyAtCordon.subList(0, 3));
    }

    @Test
    void restartsK3sOnlyAfterRunningRebuild() throws Exception {
        deployOn("node1", "node4");
        adapters.homelab().setPower("node4", false);
        sleep(Duration.ofMinutes(2));
        adapters.homelab().setPower("node4", true);
        awaitSsh("192.168.5.14");
        addOption();
        List<Long> healthyAtRestart = new ArrayList<>();

        int exitCode = runWithHook("restart-unit", () -> healthyAtRestart.add(countHealthyCopies()), "apply", plan);

        assertEquals(ExitCodes.OK, exitCode, this::output);
        assertOutputContains("waiting for a rebuild: photos/data has 1 of 2 healthy copies");
        assertEquals(4, healthyAtRestart.getFirst());
    }

    @Test
    void refusesToRebootNodeWithLastHealthyCopy() throws Exception {
        deployOn("node3", "node4");
        adapters.homelab().setPower("node4", false);

        assertEquals(ExitCodes.FAILED, run("restart-node", plan, "node3"), this::output);

        assertOutputContains("node3 has the last healthy copy", DATABASE, VOLUME, "offline: node4");
        assertEquals(List.of(), truth().machines(GroundTruth.Machine::cordoned));
    }

    @Test
    void namesSingleInstanceAndLastReplicaThatBlockDrain() throws Exception {
        deployOn("node4");

        assertEquals(ExitCodes.FAILED, run("restart-node", plan, "node4"), this::output);
        assertOutputContains("node4 has the last healthy replica of photos/data", "wiki/db-1: Cannot evict");

        api().objects().delete(new ObjectRef("v1", "PersistentVolumeClaim", "photos", "data"));
        assertEquals(ExitCodes.FAILED, run("restart-node", plan, "node4"), this::output);
        assertOutputContains("an instance of the database wiki/db", "enablePDB");
    }

    @Test
    void removesNodeWithoutConsentAndRebuildsItsCopiesElsewhere() throws Exception {
        deployOn("node3", "node4");

        assertEquals(ExitCodes.OK, run(removal()), this::output);

        assertFalse(output().contains("lost permanently") || output().contains("empty volume"), this::output);
        assertEquals(2, storage.intactCopies().get(VOLUME).size(), "the replica was moved before the node left");
        assertHealthyWithoutNode4(2);
    }

    @Test
    void givesUpReplicaThatNoOtherNodeCanTake() throws Exception {
        deployOn("node1", "node2", "node3", "node4");

        assertEquals(ExitCodes.OK, run(removal()), this::output);

        assertHealthyWithoutNode4(3);
    }

    @Test
    void movesOnlyReplicaInsteadOfAskingForConsent() throws Exception {
        deployOn("node4");
        assertEquals(ExitCodes.FINDINGS, run(removal()), this::output);
        assertOutputContains("no healthy copy outside node4: wiki/db-1 10Gi (wiki/db-1).");

        api().objects().delete(new ObjectRef("postgresql.cnpg.io/v1", "Cluster", "wiki", "db"));
        sleep(Duration.ofMinutes(1));
        assertEquals(ExitCodes.OK, run(removal()), this::output);

        assertHealthyWithoutNode4(1);
    }

    @Test
    void keepsLastReplicaOfDeadNodeEvenWithConsent() throws Exception {
        deployOn("node4");
        adapters.homelab().setPower("node4", false);
        sleep(Duration.ofMinutes(1));
        assertEquals(ExitCodes.FINDINGS, run(removal()), this::output);
        assertOutputContains("wiki/db-1", "photos/data 5Gi");

        assertEquals(ExitCodes.OK, run(removal("--accept-volume-loss")), this::output);

        assertOutputContains("Longhorn still lists node4, because it has the last replica of photos/data");
        assertEquals(List.of("node4"), storage.intactCopies().get(VOLUME));
    }

    @Test
    void doesNotEraseNodeWhoseCopyBecameTheLastDuringRemoval() throws Exception {
        deployOn("node3", "node4");

        Executable cutPowerAfterDrain = () -> {
            if (truth().named("node4").orElseThrow().cordoned()) {
                adapters.homelab().setPower("node3", false);
            }
        };

        int exitCode = runWithHook("unit-state", cutPowerAfterDrain, removal("--accept-volume-loss"));

        assertEquals(ExitCodes.FAILED, exitCode, this::output);
        assertOutputContains("Hearth has not erased node4");
        assertTrue(storage.intactCopies().get(DATABASE).contains("node4"));
    }

    @Test
    void replacedNodeGetsItsCopiesBack() throws Exception {
        deployOn("node1", "node2", "node3", "node4");
        reinstall(4);
        assertEquals(ExitCodes.CHANGES, run("repair", plan, "--dry-run"), this::output);
        assertOutputContains("so that CloudNativePG clones a new one", "Longhorn's entries for the disks of node4");

        assertEquals(ExitCodes.OK, run("repair", plan), this::output);

        assertFalse(output().contains("lost permanently") || output().contains("empty volume"), this::output);
        assertEquals(8, countHealthyCopies());
        assertEquals(ExitCodes.OK, run("repair", plan, "--dry-run"), this::output);
    }

    @Test
    void repairRestartsK3sWithoutWaitingForInstanceThatLostItsDisk() throws Exception {
        deployOn("node2", "node3", "node4");
        adapters.homelab().setPower("node4", false);
        var _ = new UnmountedDisk(adapters.homelab().world().findNode("node4").orElseThrow(), GroundTruth.STORAGE);
        adapters.homelab().setPower("node4", true);
        sleep(Duration.ofMinutes(3));
        addOption();

        assertEquals(ExitCodes.OK, run("repair", plan, "--accept-volume-loss"), this::output);

        assertEquals(6, countHealthyCopies());
    }

    @Test
    void replacementNamesLastCopiesAndKeepsLonghornDisk() throws Exception {
        deployOn("node4");
        reinstall(4);

        assertEquals(ExitCodes.OK, run("repair", plan), this::output);

        assertOutputContains("photos/data 5Gi (lost permanently)", "wiki/db-1", "Longhorn cannot use a disk of node4");
        assertEquals(
                1,
                api().objects().list("longhorn.io/v1beta2", "Replica", "", "").size());
    }

    @Test
    void uninstallNamesDatabasesAndLonghornVolumes() throws Exception {
        deployOn("node3", "node4");

        run("uninstall", plan, "--dry-run");

        assertOutputContains("volume wiki/db on node3", "volume photos/data on node4");
    }

    @Exhaustive
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void resumesAfterKillAtEveryChangeToObjects(boolean removes) throws Exception {
        for (int allowed = 0; ; allowed++) {
            buildCluster();
            deployOn("node3", "node4");
            if (!removes) {
                reinstall(4);
            }
            String[] command = removes ? removal() : new String[] {"repair", plan};
            KillSwitch kill = KillSwitch.afterCalls(allowed, call -> call.name().matches("delete|forceDelete|patch"));
            kill.run(() -> runOn(kill.guard(adapters), command));
            if (!kill.fired()) {
                assertTrue(allowed >= 3, this::output);
                return;
            }
            assertEquals(ExitCodes.OK, run(command), this::output);
            sleep(Duration.ofMinutes(3));
            assertEquals(4, countHealthyCopies(), "killed after " + kill.changes());
        }
    }

    /** Deploys a database and a Longhorn volume that have one copy on each of these nodes. */
    private void deployOn(String... nodes) throws Exception {
        storage.installCloudNativePg().installLonghorn(nodes.length);
        sleep(Duration.ofSeconds(30));
        List<String> others = nodeNames().stream()
                .filter(name -> !List.of(nodes).contains(name))
                .toList();
        for (String other : others) {
            api().objects().cordon(other);
        }
        sleep(Duration.ofSeconds(10));
        storage.addDatabase("wiki", nodes.length).addLonghornApp("photos");
        sleep(Duration.ofMinutes(nodes.length));
        for (String other : others) {
            api().objects().uncordon(other);
        }
        sleep(Duration.ofSeconds(10));
        assertEquals(Map.of(DATABASE, List.of(nodes), VOLUME, List.of(nodes)), storage.intactCopies());
    }

    private void assertHealthyWithoutNode4(int copies) throws Exception {
        sleep(Duration.ofMinutes(2));
        storage.intactCopies().forEach((volume, nodes) -> {
            assertEquals(copies, nodes.size(), volume);
            assertFalse(nodes.contains("node4"), volume);
        });
        assertEquals(Optional.empty(), LonghornNode.find("node4", api().objects()));
    }

    private String[] removal(String... options) {
        return Stream.concat(Stream.of("remove-node", plan, "node4", "--confirm", "node4"), Stream.of(options))
                .toArray(String[]::new);
    }

    private void addOption() throws Exception {
        Path file = Path.of(plan);
        adapters.planFiles().write(adapters.planFiles().read(file).draft().withText("k3s.options", OPTION), file);
    }

    private long countHealthyCopies() throws Exception {
        return StorageInventory.read(api().objects()).volumes().stream()
                .mapToLong(volume -> volume.healthyNodes().size())
                .sum();
    }

    /** Runs a command, and the hook before each of its port calls or remote commands with the given name. */
    private int runWithHook(String name, Executable hook, String... command) {
        return runOn(
                InterceptedAdapters.wrap(adapters, (call, invocation) -> {
                    if (call.name().equals(name)) {
                        hook.execute();
                    }
                    return invocation.proceed();
                }),
                command);
    }

    private GroundTruth truth() {
        return GroundTruth.of(adapters.homelab().world());
    }

    private void sleep(Duration duration) throws InterruptedException {
        adapters.homelab().clock().sleep(duration);
    }

    private void assertOutputContains(String... texts) {
        String output = output().replaceAll("\\s+", " ");
        Stream.of(texts)
                .forEach(text -> assertTrue(output.contains(text), () -> text + " is missing from\n" + output()));
    }
}

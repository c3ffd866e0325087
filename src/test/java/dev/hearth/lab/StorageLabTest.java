// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.hearth.support.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/**
 * Takes a PostgreSQL database from two servers to three, through a power cut of its primary and the replacement of that
 * machine. The tests run in order. Each keeps its state in the lab, so that it can be rerun alone on the same cluster.
 */
@Tag("lab")
@ExtendWith({SaveNodeLogs.class, StorageLabTest.Diagnostics.class})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StorageLabTest {
    private static final Path DIRECTORY = Lab.STATE.resolve("storage");
    private static final Path VICTIM = DIRECTORY.resolve("victim");
    private static final int ROWS = 100;

    private static boolean hasFailed;

    private final HearthCli hearth = HearthCli.reopen(DIRECTORY);
    private final LabDatabase database = new LabDatabase(hearth.kubectl());

    /** Prints the state of the cluster after a failure, and keeps the remaining tests from changing it. */
    static final class Diagnostics implements TestWatcher {
        @Override
        public void testFailed(ExtensionContext context, Throwable cause) {
            hasFailed = true;
            new LabDatabase(HearthCli.reopen(DIRECTORY).kubectl()).printDiagnostics();
        }
    }

    @BeforeEach
    void requireEarlierTestsPassed() {
        Lab.requireOffline("its Git host and its images of CloudNativePG");
        assumeFalse(hasFailed, "An earlier test failed.");
    }

    @Test
    @Order(1)
    void buildsTwoServersWithGit() throws IOException {
        FileTrees.delete(DIRECTORY);
        FullPlatformFixture.prepare(Files.createDirectories(DIRECTORY), 2)
                .run("apply")
                .assertSuccess()
                .report("build all components on two servers");
    }

    @Test
    @Order(2)
    void addsCloudNativePgThroughGit() throws IOException {
        if (!Files.readString(hearth.plan().path()).contains("addons:")) {
            hearth.plan().append("addons: {cloudnative-pg: true}\n");
        }

        hearth.run("apply").assertSuccess().report("add CloudNativePG");

        String applications = hearth.kubectl().run("-n", "argocd", "get", "applications", "-o", "name");
        assertTrue(applications.contains("cloudnative-pg"), applications);
    }

    @Test
    @Order(3)
    void appWritesRowsToTwoInstances() throws IOException {
        database.create(DIRECTORY);
        database.awaitInstancesOn("node1", "node2");

        database.awaitWrite("create table if not exists notes (id int primary key); "
                + "insert into notes select generate_series(1, " + ROWS + ") on conflict do nothing");

        database.awaitRowsOnEveryInstance(ROWS);
    }

    @Test
    @Order(4)
    void thirdServerRaisesInstancesToThree() {
        hearth.run("add-node", "--name", "node3", "--host", "192.168.5.13", "--raise-replicas", "postgres")
                .assertSuccess()
                .report("add a third server and a third instance");

        assertTrue(SimulatedInternet.readFromGit(LabDatabase.FILE).contains("instances: 3"));
        assertEquals(
                Set.of("node1", "node2", "node3"),
                Set.copyOf(database.readyInstances().values()));
        database.awaitRowsOnEveryInstance(ROWS);
    }

    @Test
    @Order(5)
    void powerCutOfPrimaryKeepsRowsAndWritesResume() throws IOException {
        if (!Files.exists(VICTIM)) {
            database.awaitInstancesOn("node1", "node2", "node3");
            Files.writeString(VICTIM, database.readyInstances().get(database.primary()));
            Lab.run("cut", Files.readString(VICTIM));
        }

        database.awaitWrite("insert into notes values (" + (ROWS + 1) + ") on conflict do nothing");

        database.awaitRowsOnEveryInstance(ROWS + 1);
        assertFalse(database.readyInstances().containsValue(Files.readString(VICTIM)));
    }

    /** No volume's data is lost, so the repair needs no consent. It ends only when the new instance is ready. */
    @Test
    @Order(6)
    void replacedNodeGetsNewInstance() throws IOException {
        String victim = Files.readString(VICTIM);
        if (Lab.run("status").lines().noneMatch(line -> line.startsWith(victim + " ") && line.endsWith(" up"))) {
            Lab.run("replace", victim);
        }

        CommandResult repair = hearth.run("repair", "--host-key", victim + "=" + Lab.hostKey(victim));

        repair.assertSuccess().report("replace " + victim);
        assertFalse(repair.output().contains("lost permanently"), repair.output());
        assertEquals(
                Set.of("node1", "node2", "node3"),
                Set.copyOf(database.readyInstances().values()),
                repair.output());
        database.awaitRowsOnEveryInstance(ROWS + 1);
    }

    @Test
    @Order(7)
    void endsHealthyWithNothingToChange() {
        database.awaitInstancesOn("node1", "node2", "node3");
        hearth.kubectl().awaitPodsReady();

        hearth.run("apply").assertNoChanges();
        CommandResult status = hearth.run("status");

        System.out.println(status.output());
        status.assertHealthy();
    }

    @Test
    @Order(8)
    void longhornObjectsMatchItsCrds() throws IOException {
        System.out.println("lab: validated Longhorn objects: " + LonghornObjects.validate(hearth.kubectl(), DIRECTORY));
    }

    @Test
    @Order(9)
    void forwardAuthenticationProtectsService() throws IOException {
        ForwardAuthScenario.run(hearth);
    }

    @Test
    @Order(10)
    void removesNodeOfPrimaryWithoutLosingRows() {
        String node = database.readyInstances().get(database.primary());

        hearth.run("remove-node", node, "--confirm", node, "--accept-quorum")
                .assertSuccess()
                .report("remove the primary's node");

        database.awaitWrite("insert into notes values (" + (ROWS + 2) + ") on conflict do nothing");
        database.awaitRowsOnEveryInstance(ROWS + 2);
        assertFalse(hearth.kubectl().nodeNames().contains(node));
    }
}

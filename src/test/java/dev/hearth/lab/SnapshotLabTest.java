// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Going back to a snapshot on real machines, and what may go wrong on the way. Each part begins where the last ended.
 */
@Tag("lab")
@ExtendWith(KeepNodeLogs.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SnapshotLabTest {
    private static final String SNAPSHOTS = "/var/lib/rancher/k3s/server/db/snapshots/";
    private static final String MARK = "/var/lib/rancher/k3s/server/hearth-restore";

    @TempDir
    static Path folder;

    private static HearthAtDesk hearth;
    private static String snapshot = "";

    @BeforeAll
    static void threeServersAndASnapshot() throws Exception {
        Lab.fresh(3);
        hearth = new HearthAtDesk(folder);
        planned(3);
        done("apply");
        done("snapshot take");
        snapshot = Lab.lab("ssh", "node1", "cd " + SNAPSHOTS + " && ls -d hearth-*")
                .strip();
        kubectl("create", "configmap", "later");
    }

    @Test
    @Order(1)
    void aDamagedSnapshotLeavesTheClusterAsItWas() throws Exception {
        Lab.lab("ssh", "node1", "cd " + SNAPSHOTS + " && head -c 100000 " + snapshot + " > damaged");
        HearthAtDesk.Ended ended = hearth.run("snapshot restore", "damaged", "--confirm", "home");
        assertEquals(List.of("snapshot-refused"), ended.failures(), ended.output());
        done("apply");
        assertTrue(later(), "what it had is there");
        Lab.lab("ssh", "node1", "rm " + SNAPSHOTS + "damaged");
    }

    @Test
    @Order(2)
    void serversThatWereAllStoppedStartAgain() throws Exception {
        for (String node : List.of("node1", "node2", "node3")) {
            Lab.lab("ssh", node, "systemctl disable --now k3s");
        }
        done("apply");
        assertTrue(later());
    }

    @Test
    @Order(3)
    void withoutPowerInTheMiddleNothingStartsUntilTheRestoreHasEnded() throws Exception {
        Path output = folder.resolve("restore.log");
        Process process = hearth.start("snapshot restore", output, snapshot, "--confirm", "home");
        Lab.until(
                "node1 is being reset",
                () -> Lab.lab("ssh", "node1", "cat " + MARK + " 2>/dev/null || true")
                        .contains("resetting"));
        Lab.lab("cut", "node1");
        process.destroyForcibly().waitFor();
        Lab.lab("boot", "node1");
        HearthAtDesk.Ended refused = hearth.run("apply");
        assertNotEquals(0, refused.exitCode());
        assertEquals(Set.of("restore-unfinished"), Set.copyOf(refused.failures()), refused.output());
        done("snapshot restore", snapshot, "--confirm", "home");
        assertTrue(!later(), "what came after the snapshot is gone");
        unchanged();
    }

    @Test
    @Order(4)
    void aServerThatThePlanHasNotIsNamedBeforeAnyIsStopped() throws Exception {
        planned(2);
        HearthAtDesk.Ended ended = hearth.run("snapshot restore", snapshot, "--confirm", "home");
        planned(3);
        assertEquals(List.of("nodes-outside-plan"), ended.failures(), ended.output());
        unchanged();
    }

    /** The snapshot has three servers, and the plan two. */
    @Test
    @Order(5)
    void aServerThatHasLeftDoesNotComeBackWithTheSnapshot() throws Exception {
        done("remove-node", "node3", "--confirm", "node3", "--accept-quorum");
        done("snapshot restore", snapshot, "--confirm", "home");
        assertEquals("node1 node2", kubectl("get", "nodes", "-o", "jsonpath={.items[*].metadata.name}"));
        unchanged();
    }

    /** What a new router does: every machine has another address, and the shared one has to be another too. */
    @Test
    @Order(6)
    void atOtherAddressesTheClusterBeginsAnewWithWhatItHas() throws Exception {
        kubectl("create", "configmap", "later");
        hearth.move(1, 31);
        hearth.move(2, 32);
        hearth.share(199);
        planned(2);
        assertEquals(List.of("servers-moved"), hearth.run("repair").failures());
        done("snapshot restore", "now@node1", "--confirm", "home");
        done("repair");
        assertTrue(later());
        unchanged();
    }

    @Test
    @Order(7)
    void theServerThatIsLeftGoesOnWithWhatItHas() throws Exception {
        Lab.lab("cut", "node2");
        planned(1);
        done("snapshot restore", "now@node1", "--confirm", "home");
        assertTrue(later());
        assertEquals("node1", kubectl("get", "nodes", "-o", "jsonpath={.items[*].metadata.name}"));
        unchanged();
    }

    private static void planned(int servers) throws IOException {
        hearth.plan(servers, "releases: " + Lab.STATE.resolve("mirror/releases-upstream.yaml"));
    }

    private static void done(String command, String... more) throws IOException, InterruptedException {
        HearthAtDesk.Ended ended = hearth.run(command, more);
        assertEquals(0, ended.exitCode(), ended.output());
        System.out.printf("lab: %s %.1f s%n", command, ended.seconds());
    }

    private static void unchanged() throws IOException, InterruptedException {
        assertEquals(List.of(), hearth.run("apply").acted());
    }

    private static boolean later() {
        return kubectl("get", "configmaps", "-o", "name").contains("later");
    }

    private static String kubectl(String... words) {
        return Lab.kubectl(hearth.kubeconfig(), words);
    }
}

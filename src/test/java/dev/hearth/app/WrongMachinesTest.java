// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.app.cli.ExitCodes;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.secret.Secret;
import dev.hearth.node.K3sPaths;
import dev.hearth.node.NodeShell;
import dev.hearth.port.HostKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A plan meets machines that are not, or not all, its cluster's: whatever is typed, that is named, and nothing is
 * changed on any of them.
 */
@Timeout(180)
class WrongMachinesTest extends TypedCommands {
    private static final String ANOTHER_MACHINE = "192.168.5.11 is not the machine that it was";
    private static final String ANOTHER_CLUSTER = "These machines are another cluster";
    private static final List<String> CHANGING = List.of(
            "apply",
            "repair",
            "upgrade",
            "drill",
            "snapshot take",
            "uninstall --confirm practice",
            "remove-node node3 --confirm node3 --accept-quorum",
            "remove-node node1 --confirm node1 --accept-quorum",
            "add-node --name node4 --host 192.168.5.14 --accept-new-host-keys");

    @Test
    void aMachineWithAnotherKeyIsRefusedBeforeTheOthersAreTouched() throws Exception {
        build(3, "control-plane");
        bench.hosts()
                .pin(
                        node(1).access(),
                        new HostKey("ssh-ed25519", "AAAA", "SHA256:another", HostKey.Trust.UNKNOWN, List.of()));
        for (String line : CHANGING) {
            refused(line, ANOTHER_MACHINE);
            assertFalse(err.toString().contains("shared address"), "it answers for that, and is not asked: " + all());
        }
        assertEquals(ExitCodes.DEGRADED, typed("status --steps"), this::all);
        assertTrue(err.toString().contains(ANOTHER_MACHINE), this::all);
    }

    /** A script cannot trust whatever comes, nor mistype whose key it trusts. */
    @Test
    void anotherKeyIsTakenOnlyWithItsOwnFingerprint() throws Exception {
        build(2, "control-plane");
        bench.hosts()
                .pin(
                        node(1).access(),
                        new HostKey("ssh-ed25519", "AAAA", "SHA256:another", HostKey.Trust.UNKNOWN, List.of()));
        assertEquals(ExitCodes.FINDINGS, typed("repair --host-key node1=" + key(2).substring(6)), this::all);
        assertTrue(err.toString().contains(ANOTHER_MACHINE), this::all);
        assertEquals(ExitCodes.FINDINGS, typed("repair --host-key nod1=" + key(1).substring(6)), this::all);
        assertTrue(err.toString().contains("One of: node1, 192.168.5.11, node2, 192.168.5.12."), this::all);
        assertEquals(ExitCodes.USAGE, typed("repair --host-key node1"), this::all);
        assertEquals(
                List.of("SHA256:another"),
                bench.hosts().hostKey(node(1).access()).pinned(),
                "nothing was taken");
        assertEquals(ExitCodes.OK, typed("repair --host-key " + key(1)), this::all);
        assertTrue(
                out.toString()
                        .contains("192.168.5.11: ssh-ed25519 key " + key(1).substring(6) + " is trusted from now on."),
                this::all);
        assertEquals(ExitCodes.OK, typed("repair"), this::all);
    }

    @Test
    void aClusterOfTheSameNameIsNotTakenForThisOne() throws Exception {
        build(3, "control-plane");
        Path kubeconfig = bench.kubeconfig("practice");
        Secret kept = Secret.of(bench.kubeconfigs()
                .load(kubeconfig)
                .revealText()
                .replaceAll("certificate-authority-data: \\S+", "certificate-authority-data: b3RoZXI="));
        bench.kubeconfigs().delete(kubeconfig);
        bench.kubeconfigs().merge(kubeconfig, "practice", kept);
        ClusterDraft ours = bench.clusters().load("practice");
        bench.planFiles()
                .write(
                        bench.planFiles().read(Path.of(plan)).draft().withAccepted(Set.of("node1/theirs")),
                        Path.of(plan));
        for (String line : CHANGING.subList(0, CHANGING.size() - 1)) {
            refused(line, ANOTHER_CLUSTER);
        }
        assertEquals(ours, bench.clusters().load("practice"), "a plan that is refused replaces none");
        refused(CHANGING.getLast(), "Somebody else answers at 192.168.5.200");
        assertEquals(ExitCodes.DEGRADED, typed("status --steps"), this::all);
        assertTrue(err.toString().contains(ANOTHER_CLUSTER) && !out.toString().contains("does not answer"), this::all);
        assertEquals(kept, bench.kubeconfigs().load(kubeconfig), "it opens the cluster that was meant");
        bench.kubeconfigs().delete(kubeconfig);
        assertEquals(ExitCodes.OK, typed("repair"), this::all);
    }

    @Test
    void aServerOfAnotherClusterOfTheSameNameIsNotGivenThisOnesSettings() throws Exception {
        build(3, "control-plane");
        NodeShell shell = new NodeShell("node3", bench.hosts().connect(node(3).access()));
        shell.write(K3sPaths.TOKEN, "0600", Secret.of("K10" + "ab".repeat(32) + "::server:other"));
        shell.write(
                K3sPaths.CONFIG, "0600", Secret.of(shell.read(K3sPaths.CONFIG).orElseThrow() + "debug: true\n"));
        bench.kubeconfigs().delete(bench.kubeconfig("practice"));
        refused("apply", "node3 already has a k3s");
        assertEquals(ExitCodes.FAILED, typed("plan"), this::all);
        assertTrue(err.toString().contains("node3 has a k3s that is not of this cluster"), this::all);
        assertFalse(out.toString().contains("Write " + K3sPaths.CONFIG + " (node3)"), this::all);
    }

    /** Its disk came back empty, and it did what its config.yaml says: begin. */
    @Test
    void aFirstServerThatBeganAnewIsNamedAndTheOthersAreNot() throws Exception {
        build(3, "control-plane");
        new NodeShell("node1", bench.hosts().connect(node(1).access()))
                .write(K3sPaths.TOKEN, "0600", Secret.of("K10" + "ab".repeat(32) + "::server:other"));
        for (String line : List.of(
                "repair",
                "remove-node node2 --confirm node2 --accept-quorum",
                "remove-node node1 --confirm node1 --accept-quorum")) {
            refused(line, "node1 has begun a cluster of its own");
        }
        bench.kubeconfigs().delete(bench.kubeconfig("practice"));
        refused("apply", "node1 has begun a cluster of its own");
        refused("repair", "node1 has begun a cluster of its own");
        assertEquals(ExitCodes.FAILED, typed("remove-node node2 --confirm node2 --accept-quorum"), this::all);
        assertTrue(err.toString().contains("The servers are of different clusters"), this::all);
    }

    private void refused(String line, String title) throws Exception {
        String before = Files.readString(Path.of(plan));
        assertFalse(typed(line + " --json") == ExitCodes.OK, this::all);
        assertTrue(
                err.toString().contains(title) || out.toString().contains("cluster-is-another"),
                () -> line + "\n" + all());
        assertFalse(out.toString().contains("step-acting"), () -> line + "\n" + all());
        assertEquals(before, Files.readString(Path.of(plan)), line);
    }

    /** As another start of Hearth, which has no connection yet. */
    private int typed(String line) {
        bench.hosts().close();
        List<String> words = new ArrayList<>(List.of(line.split(" ")));
        words.add(words.getFirst().equals("snapshot") ? 2 : 1, plan);
        return run(words.toArray(String[]::new));
    }
}

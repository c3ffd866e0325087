// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.app.cli.ExitCodes;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.secret.Secret;
import dev.hearth.manifest.Documents;
import dev.hearth.node.K3sPaths;
import dev.hearth.node.NodeShell;
import dev.hearth.node.RegistriesFile;
import dev.hearth.node.SnapshotCommands;
import dev.hearth.port.NodeStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code hearth repair}, as a person types it. */
@Timeout(180)
class RepairCommandTest extends TypedCommands {
    @Test
    void whatDriftedIsToldAndMendedAndThenNothingHasDrifted() throws Exception {
        build(3, "control-plane");
        shell("192.168.5.12")
                .write(K3sPaths.CONFIG, "0600", Secret.of("# hearth-cluster: practice\nnode-name: \"node2\"\n"));
        assertEquals(ExitCodes.CHANGES, run("repair", plan, "--dry-run"), this::all);
        assertEquals(ExitCodes.OK, run("repair", plan), this::all);
        assertTrue(
                out.toString().contains("Repaired: node2/config (/etc/rancher/k3s/config.yaml differs: "), this::all);
        assertEquals(ExitCodes.OK, run("repair", plan), this::all);
        assertTrue(out.toString().contains("Nothing had drifted."), this::all);
    }

    @Test
    void theOnlyServerRestartsTooAndTheChangeSaysWhatThatMeansAndItsAgentFollows() throws Exception {
        List<ClusterDraft.Node> nodes =
                new ArrayList<>(bench.firstDraft().nodes().subList(0, 1));
        nodes.add(new ClusterDraft.Node("node4", "192.168.5.14", "", "agent", "", ClusterDraft.Ssh.empty()));
        build(nodes, "control-plane");
        for (String host : List.of("192.168.5.11", "192.168.5.14")) {
            NodeShell shell = shell(host);
            String right = shell.read(K3sPaths.CONFIG).orElseThrow();
            shell.write(K3sPaths.CONFIG, "0600", Secret.of(right.replace("eth0", "eth1")));
            shell.restart(host.endsWith("11") ? K3sPaths.SERVER_UNIT : K3sPaths.AGENT_UNIT);
            bench.homelab().clock().sleep(Duration.ofSeconds(40));
            shell.write(K3sPaths.CONFIG, "0600", Secret.of(right));
        }
        assertEquals(ExitCodes.CHANGES, run("repair", plan, "--dry-run"), this::all);
        assertTrue(out.toString().contains("Restart k3s.service, API silent for some seconds (node1)"), this::all);
        assertTrue(out.toString().contains("Restart k3s-agent.service (node4)"), this::all);
        assertEquals(ExitCodes.OK, run("repair", plan), this::all);
        assertTrue(out.toString().contains("Repaired: node1/reload (runs with another flannel-iface)"), this::all);
        assertTrue(out.toString().contains("Repaired: node4/reload (runs with another flannel-iface)"), this::all);
    }

    /** k3s reads them when it starts alone. */
    @Test
    void mirrorsThatThePlanHasNoMoreGoFromFileAndServer() throws Exception {
        build(3, "control-plane");
        NodeShell shell = shell("192.168.5.12");
        shell.write(
                K3sPaths.REGISTRIES,
                "0600",
                RegistriesFile.render(new TreeMap<>(Map.of("ghcr.io", List.of("http://192.168.5.9:5000")))));
        shell.restart(K3sPaths.SERVER_UNIT);
        bench.homelab().clock().sleep(Duration.ofSeconds(60));
        assertEquals(ExitCodes.OK, run("repair", plan), this::all);
        assertFalse(shell.read(K3sPaths.REGISTRIES).orElseThrow().contains("ghcr.io"));
        assertTrue(
                out.toString()
                        .contains("Repaired: node2/reload (" + K3sPaths.REGISTRIES + " is newer than the process)"),
                this::all);
        assertEquals(ExitCodes.OK, run("apply", plan), this::all);
        assertTrue(out.toString().contains("Ready: 0 changes"), this::all);
    }

    /** k3s renews its own certificates only when it starts. */
    @Test
    void aClusterThatNobodyRestartedForAYearIsNamedAndBeginsAnew() throws Exception {
        build(3, "control-plane");
        bench.homelab().clock().sleep(Duration.ofDays(366));
        run("status", plan);
        assertTrue(err.toString().contains("The certificates that k3s signed for itself have ended"), this::all);
        for (String command : List.of("upgrade", "snapshot take", "drill")) {
            assertNotEquals(
                    ExitCodes.OK,
                    run(Stream.concat(Stream.of(command.split(" ")), Stream.of(plan, "--no-diagnosis"))
                            .toArray(String[]::new)));
            assertTrue(err.toString().contains("The certificates that k3s signed for itself have ended"), this::all);
        }
        assertEquals(ExitCodes.OK, run("repair", plan), this::all);
        assertTrue(out.toString().contains("Repaired: cluster/credentials (certificates ended "), this::all);
        assertEquals(ExitCodes.OK, run("status", plan), this::all);
        assertEquals(ExitCodes.OK, run("repair", plan), this::all);
        assertTrue(out.toString().contains("Nothing had drifted."), this::all);
    }

    @Test
    void certificatesThatEndSoonAreToldOfAndThenRenewed() throws Exception {
        build(3, "control-plane");
        bench.homelab().clock().sleep(Duration.ofDays(300));
        assertEquals(ExitCodes.OK, run("status", plan), this::all);
        bench.homelab().clock().sleep(Duration.ofDays(6));
        assertEquals(ExitCodes.DEGRADED, run("status", plan), this::all);
        assertTrue(
                out.toString().contains("k3s's own certificates end on 2027-11-2")
                        && out.toString().contains("Repair renews them."),
                this::all);
        run("status", plan, "--json");
        assertTrue(out.toString().contains("\"k3s-certificates-end\":\"2027-11-2"), this::all);
        assertEquals(ExitCodes.OK, run("repair", plan), this::all);
        assertEquals(ExitCodes.OK, run("status", plan), this::all);
        assertEquals(ExitCodes.OK, run("repair", plan), this::all);
        assertTrue(out.toString().contains("Nothing had drifted."), this::all);
    }

    /** There are weeks left: who is away is brought back first. */
    @Test
    void aStoppedServerStartsAlsoWhereCertificatesEndSoon() throws Exception {
        build(3, "control-plane");
        bench.homelab().clock().sleep(Duration.ofDays(300));
        shell("192.168.5.13").done(SnapshotCommands.stop(K3sPaths.SERVER_UNIT));
        bench.homelab().clock().sleep(Duration.ofMinutes(2));
        assertEquals(ExitCodes.OK, run("repair", plan), this::all);
        assertEquals(ExitCodes.OK, run("repair", plan), this::all);
        assertTrue(out.toString().contains("Repaired: node1/reload (certificates end "), this::all);
    }

    @Test
    void endedCertificatesAreRenewedAlsoWhileAServerIsOff() throws Exception {
        build(3, "control-plane");
        bench.homelab().power("node1", false);
        bench.homelab().clock().sleep(Duration.ofDays(366));
        Files.writeString(Path.of(plan), Files.readString(Path.of(plan)) + "accepted: [node1/ssh]\n");
        run("repair", plan);
        String repaired = all();
        run("status", plan);
        assertTrue(out.toString().contains("2 of 3 servers vote"), () -> repaired + all());
    }

    @Test
    void aClusterIsNeverBegun() throws Exception {
        ClusterDraft draft = bench.firstDraft();
        bench.planFiles().write(draft.withPlatform(draft.platform().withScope("control-plane")), Path.of(plan));
        assertEquals(ExitCodes.FINDINGS, run("repair", plan, "--accept-new-host-keys"), this::all);
        assertEquals(ExitCodes.FINDINGS, run("repair", plan, "--dry-run"), this::all);
        assertTrue(err.toString().contains("There is no cluster to repair"), err::toString);
        for (String host : List.of("192.168.5.11", "192.168.5.12", "192.168.5.13")) {
            assertEquals("", leftovers(host), "nothing is written on a bare machine");
        }
    }

    @Test
    void aNewMachineTakesTheDeadOnesPlace() throws Exception {
        build(3, "control-plane");
        bench.homelab().power("node2", false);
        bench.homelab().reinstall("node2");
        bench.homelab().power("node2", true);
        until("192.168.5.12");
        assertEquals(
                ExitCodes.FINDINGS, run("repair", plan, "--accept-new-host-keys"), "whatever it shows is not its key");
        assertTrue(err.toString().contains("--host-key 192.168.5.12=SHA256:..."), this::all);
        assertEquals(ExitCodes.OK, run("repair", plan, "--host-key", key(2)), this::all);
        assertTrue(out.toString().contains("Repaired: node2/replace (machine without data, Ready="), this::all);
        assertEquals(
                3,
                api().nodes().stream()
                        .filter(NodeStatus::ready)
                        .filter(NodeStatus::etcdVoter)
                        .count());
        assertTrue(secret("node2.node-password.k3s"));
        assertEquals(ExitCodes.OK, run("apply", plan), this::all);
        assertTrue(out.toString().contains("Ready: 0 changes"), this::all);
    }

    /** k3s starts with the machine, and is refused as its own duplicate. */
    @Test
    void aServerWhoseDiskCameBackEmptyJoinsAnewAndItsVolumesAreNamed() throws Exception {
        build(3, "control-plane");
        api().apply(Documents.manifest(Documents.parse(
                        "apiVersion: v1\nkind: PersistentVolume\nmetadata: {name: pvc-1}\nspec: {capacity: {storage: 5Gi}, claimRef: {namespace: apps, name: data}, "
                                + "nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node2]}]}]}}}\n")
                .getFirst()));
        bench.homelab().power("node2", false);
        bench.homelab().emptyDisk("node2");
        bench.homelab().power("node2", true);
        until("192.168.5.12");
        bench.homelab().clock().sleep(Duration.ofSeconds(30));
        assertEquals(ExitCodes.CHANGES, run("repair", plan, "--dry-run"), this::all);
        assertTrue(out.toString().contains("for good: PersistentVolume apps/data 5Gi"), this::all);
        assertEquals(ExitCodes.OK, run("repair", plan), this::all);
        assertTrue(out.toString().contains("Repaired: node2/replace (machine without data, Ready="), this::all);
        assertEquals(
                3,
                api().nodes().stream()
                        .filter(NodeStatus::ready)
                        .filter(NodeStatus::etcdVoter)
                        .count());
        assertEquals(ExitCodes.OK, run("apply", plan), this::all);
        assertTrue(out.toString().contains("Ready: 0 changes"), this::all);
    }

    /**
     * This Hearth brings another minor than the cluster has: the new machine gets the cluster's. An older patch keeps
     * nobody out.
     */
    @Test
    void aNewMachineJoinsWithTheMinorThatRuns() throws Exception {
        build(3, "control-plane");
        runAll("v1.35.9+k3s1");
        bench.homelab().power("node2", false);
        bench.homelab().reinstall("node2");
        bench.homelab().power("node2", true);
        until("192.168.5.12");
        bench.homelab().clock().sleep(Duration.ofSeconds(70));
        assertEquals(ExitCodes.OK, run("repair", plan, "--host-key", key(2)), this::all);
        assertEquals(
                3,
                api().nodes().stream()
                        .filter(NodeStatus::ready)
                        .filter(NodeStatus::etcdVoter)
                        .filter(node -> node.kubeletVersion().equals("v1.35.9+k3s1"))
                        .count());
    }

    /** Where k3s is, as if the cluster had been built with it. */
    private void runAll(String version) throws Exception {
        for (String host : List.of("192.168.5.11", "192.168.5.12", "192.168.5.13")) {
            NodeShell shell = shell(host);
            if (shell.read(K3sPaths.BINARY).isPresent()) {
                shell.write(K3sPaths.BINARY, "0755", Secret.of("k3s " + version + " (amd64)\n"));
                shell.restart(K3sPaths.SERVER_UNIT);
            }
        }
        bench.homelab().clock().sleep(Duration.ofSeconds(60));
    }

    @Test
    void anAgentsPlaceIsTakenToo() throws Exception {
        List<ClusterDraft.Node> nodes =
                new ArrayList<>(bench.firstDraft().nodes().subList(0, 1));
        nodes.add(new ClusterDraft.Node("node4", "192.168.5.14", "", "agent", "", ClusterDraft.Ssh.empty()));
        build(nodes, "control-plane");
        bench.homelab().power("node4", false);
        bench.homelab().reinstall("node4");
        bench.homelab().power("node4", true);
        until("192.168.5.14");
        assertEquals(ExitCodes.OK, run("repair", plan, "--host-key", key(2)), this::all);
        assertTrue(out.toString().contains("Repaired: node4/replace"), this::all);
    }

    @Test
    void anAgentWhoseNodeWasDeletedRegistersAgain() throws Exception {
        List<ClusterDraft.Node> nodes =
                new ArrayList<>(bench.firstDraft().nodes().subList(0, 1));
        nodes.add(new ClusterDraft.Node("node4", "192.168.5.14", "", "agent", "", ClusterDraft.Ssh.empty()));
        build(nodes, "control-plane");
        api().objects().delete(new dev.hearth.port.ObjectRef("v1", "Node", "", "node4"));
        assertEquals(List.of("node1"), members());
        assertEquals(ExitCodes.OK, run("repair", plan), this::all);
        assertEquals(List.of("node1", "node4"), members());
    }

    @Test
    void aMachineThatIsOnlyOffKeepsItsPlace() throws Exception {
        build(3, "control-plane");
        bench.homelab().power("node2", false);
        bench.homelab().clock().sleep(Duration.ofSeconds(70));
        assertFalse(run("repair", plan) == ExitCodes.OK, this::all);
        assertEquals(List.of("node1", "node2", "node3"), members());
        bench.homelab().power("node2", true);
        until("192.168.5.12");
        assertEquals(ExitCodes.OK, run("repair", plan), this::all);
        assertFalse(out.toString().contains("node2/replace ("), this::all);
    }

    private NodeShell shell(String host) throws Exception {
        NodeSpec node = bench.check(bench.planFiles().read(Path.of(plan)).draft()).spec().nodes().stream()
                .filter(each -> each.access().host().equals(host))
                .findFirst()
                .orElseThrow();
        return new NodeShell(node.name(), bench.hosts().connect(node.access()));
    }
}

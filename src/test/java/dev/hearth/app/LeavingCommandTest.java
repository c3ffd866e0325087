// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.app.cli.ExitCodes;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.manifest.Documents;
import dev.hearth.node.NodeShell;
import dev.hearth.port.NodeStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * What nodes take with them when they leave, and what they leave behind; as a person types it, on the practice homelab:
 * the real steps.
 */
@Timeout(180)
class LeavingCommandTest extends TypedCommands {
    /** As k3s's own storage class makes them. */
    private void volumeOn(String node) throws Exception {
        for (String object : List.of(
                "apiVersion: v1\nkind: PersistentVolume\nmetadata: {name: pvc-1}\nspec: {capacity: {storage: 5Gi}, claimRef: {namespace: apps, name: data}, hostPath: {path: /var/lib/rancher/k3s/storage/pvc-1}, "
                        + "nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: ["
                        + node + "]}]}]}}}\n",
                "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: db, namespace: apps}\nspec: {template: {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}}}\n")) {
            api().apply(Documents.manifest(Documents.parse(object).getFirst()));
        }
    }

    @Test
    void aNodeWithVolumesStaysUntilTheirLossIsAccepted() throws Exception {
        build(3, "control-plane");
        volumeOn("node3");
        assertEquals(ExitCodes.FINDINGS, run("remove-node", plan, "node3", "--dry-run", "--accept-quorum"), this::all);
        assertEquals(
                ExitCodes.FINDINGS,
                run("remove-node", plan, "node3", "--confirm", "node3", "--accept-quorum"),
                this::all);
        assertTrue(
                err.toString().contains("Only on the disk of node3: apps/data 5Gi (apps/db-0).")
                        && err.toString().contains("--accept-volume-loss"),
                err::toString);
        assertEquals(List.of("node1", "node2", "node3"), members());
        assertTrue(api().nodes().stream().noneMatch(NodeStatus::leaving), "it is not even cordoned");
        assertEquals(
                ExitCodes.CHANGES,
                run("remove-node", plan, "node3", "--dry-run", "--accept-quorum", "--accept-volume-loss"),
                this::all);
        assertTrue(out.toString().contains("for good: PersistentVolume apps/data 5Gi"), this::all);
        assertEquals(
                ExitCodes.OK, run("remove-node", plan, "node2", "--confirm", "node2", "--accept-quorum"), this::all);
        assertEquals(
                ExitCodes.OK,
                run("remove-node", plan, "node3", "--confirm", "node3", "--accept-volume-loss"),
                this::all);
        assertEquals(List.of("node1"), members());
    }

    @Test
    void aDeadNodesVolumesAreLostToo() throws Exception {
        build(3, "control-plane");
        volumeOn("node2");
        bench.homelab().power("node2", false);
        assertEquals(ExitCodes.FINDINGS, run("remove-node", plan, "node2", "--confirm", "node2"), this::all);
        assertTrue(
                err.toString().contains("Only on the disk of node2, which does not answer: apps/data 5Gi"),
                err::toString);
        assertEquals(3, members().size());
        assertEquals(
                ExitCodes.OK,
                run("remove-node", plan, "node2", "--confirm", "node2", "--accept-volume-loss"),
                this::all);
        assertEquals(List.of("node1", "node3"), members());
        assertTrue(
                out.toString().contains("node2 not reachable, k3s still on its disk")
                        && out.toString()
                                .contains("If it is switched on as it is, its k3s joins the cluster again by itself"),
                this::all);
    }

    @Test
    void nothingIsUninstalledWhileTheClusterHasNodesThatThePlanHasNot() throws Exception {
        build(3, "control-plane");
        String before = Files.readString(Path.of(plan));
        assertEquals(
                ExitCodes.OK,
                run("add-node", plan, "--name", "node4", "--host", "192.168.5.14", "--accept-new-host-keys"),
                this::all);
        String whole = Files.readString(Path.of(plan));
        Files.writeString(Path.of(plan), before);
        assertEquals(ExitCodes.FINDINGS, run("uninstall", plan, "--confirm", "practice"), this::all);
        assertTrue(
                err.toString().contains("In the cluster: node4 192.168.5.14. In the plan: node1, node2, node3."),
                err::toString);
        assertEquals(List.of("node1", "node2", "node3", "node4"), members());
        Files.writeString(Path.of(plan), whole);
        assertEquals(ExitCodes.OK, run("uninstall", plan, "--confirm", "practice"), this::all);
        assertEquals(
                List.of(),
                new NodeShell("node4", bench.hosts().connect(node(4).access())).leftovers(Ipv4.of("192.168.5.200")));
    }
}

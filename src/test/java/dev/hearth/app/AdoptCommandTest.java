// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.app.cli.ExitCodes;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.secret.Secret;
import dev.hearth.node.K3sPaths;
import dev.hearth.node.NodeCommands;
import dev.hearth.port.ObjectRef;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A cluster that Hearth built, from a computer that has nothing of it: no plan, no kubeconfig, no kit. */
@Timeout(120)
class AdoptCommandTest extends TypedCommands {
    @Test
    void whatHearthBuiltIsItsOwnAgainUnderItsName() throws Exception {
        build(3, "platform");
        ClusterDraft built = bench.planFiles().read(Path.of(plan)).draft();
        bench.planFiles()
                .write(
                        built.withAdvanced(built.advanced()
                                .withRegistries(new TreeMap<>(Map.of("ghcr.io", List.of("http://192.168.5.9:5000"))))),
                        Path.of(plan));
        assertEquals(ExitCodes.OK, run("apply", plan), this::all);
        bench.kubeconfigs().delete(bench.kubeconfig("practice"));
        Path again = folder.resolve("again.yaml");
        assertEquals(
                ExitCodes.OK,
                run("adopt", again.toString(), "--name", "practice", "--host", "192.168.5.11", "--user", "homelab"),
                this::all);
        assertTrue(out.toString().contains("Hearth built this cluster"), this::all);
        assertFalse(Files.readString(again).contains("adopted"), () -> read(again));
        assertTrue(Files.readString(again).contains("http://192.168.5.9:5000"), () -> read(again));
        assertEquals(ExitCodes.OK, run("status", again.toString(), "--steps"), this::all);
        assertEquals(ExitCodes.OK, run("repair", again.toString()), this::all);
        assertTrue(out.toString().contains("Nothing had drifted."), this::all);

        Path other = folder.resolve("other.yaml");
        run("adopt", other.toString(), "--name", "mine", "--host", "192.168.5.11", "--user", "homelab");
        assertTrue(err.toString().contains("Hearth built this cluster, as practice"), this::all);
        assertTrue(Files.readString(other).contains("adopted: yes"), () -> read(other));
    }

    /** As k3sup, k3s-ansible and {@code curl | sh} leave it: the nodes joined by the first server's own address. */
    @Test
    void aClusterWithoutASharedAddressIsWatchedAndGrows() throws Exception {
        build(2, "control-plane");
        api().objects().delete(new ObjectRef("apps/v1", "DaemonSet", "kube-system", "kube-vip-ds"));
        String mine = folder.resolve("mine.yaml").toString();
        assertEquals(
                ExitCodes.OK,
                run("adopt", mine, "--name", "mine", "--host", "192.168.5.11", "--user", "homelab"),
                this::all);
        assertTrue(err.toString().contains("The API is at node1's own address"), this::all);
        assertTrue(Files.readString(Path.of(mine)).contains("vip: 192.168.5.11"), () -> read(Path.of(mine)));
        String means =
                "The API answers at node1's own address, 192.168.5.11: while node1 is off, kubectl reaches nothing, and no node can join.";
        assertEquals(ExitCodes.OK, run("status", mine), this::all);
        assertTrue(out.toString().contains(means) && out.toString().contains("Healthy"), this::all);
        assertEquals(ExitCodes.OK, run("status", mine, "--steps"), this::all);

        assertEquals(
                ExitCodes.OK,
                run(
                        "add-node",
                        mine,
                        "--name",
                        "node3",
                        "--host",
                        "192.168.5.13",
                        "--role",
                        "agent",
                        "--accept-new-host-keys"),
                this::all);
        assertTrue(out.toString().contains("0 changes"), this::all);
        assertEquals(ExitCodes.OK, run("status", mine, "--steps"), this::all);
        assertEquals(ExitCodes.OK, run("plan", mine), this::all);
        assertEquals(ExitCodes.OK, run("repair", mine), this::all);
        assertTrue(out.toString().contains("Nothing had drifted."), this::all);

        assertEquals(ExitCodes.FINDINGS, run("drill", mine), this::all);
        assertTrue(err.toString().contains("There is no shared address that could move"), this::all);
        assertEquals(ExitCodes.FINDINGS, run("remove-node", mine, "node1", "--confirm", "node1"), this::all);
        assertTrue(err.toString().contains("The API is at the address of node1"), this::all);
        assertEquals(ExitCodes.FINDINGS, run("uninstall", mine, "--confirm", "mine"), this::all);
        assertEquals(ExitCodes.OK, run("remove-node", mine, "node3", "--confirm", "node3"), this::all);
        assertEquals(ExitCodes.OK, run("status", mine, "--steps"), this::all);

        bench.homelab().power("node1", false);
        assertEquals(ExitCodes.CHANGES, run("status", mine), this::all);
        assertTrue(out.toString().contains("The API does not answer at node1's own address, 192.168.5.11"), this::all);
    }

    /**
     * Servers that Hearth joined to a cluster of other hands run with its settings, also when they are the only ones
     * left.
     */
    @Test
    void whatIsLeftOfAnAdoptedClusterIsNotSettledAnew() throws Exception {
        build(2, "control-plane");
        assertEquals(ExitCodes.OK, run("snapshot", "take", plan), this::all);
        ClusterSpec spec = Objects.requireNonNull(
                bench.check(bench.planFiles().read(Path.of(plan)).draft()).spec());
        String snapshot = bench.operations().snapshots(spec).all().getFirst().name();
        String joined = "# hearth-cluster: practice\ncluster-cidr: \"10.9.0.0/16\"\ntls-san: [\"192.168.5.200\"]\n";
        for (NodeSpec node : spec.nodes()) {
            bench.hosts()
                    .connect(node.access())
                    .run(NodeCommands.writeFile(K3sPaths.CONFIG, "0600", Secret.of(joined)));
        }
        for (String command : List.of(
                "repair " + plan,
                "apply " + plan,
                "snapshot restore " + plan + " " + snapshot + " --confirm practice")) {
            assertNotEquals(ExitCodes.OK, run(command.split(" ")), this::all);
            assertTrue(err.toString().contains("Other hands began this cluster"), this::all);
            for (NodeSpec node : spec.nodes()) {
                assertEquals(
                        joined,
                        bench.hosts()
                                .connect(node.access())
                                .run(NodeCommands.readFile(K3sPaths.CONFIG))
                                .stdout(),
                        command);
            }
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.app.cli.ExitCodes;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Role;
import dev.hearth.domain.cluster.Sources;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.release.Releases;
import dev.hearth.domain.secret.Secret;
import dev.hearth.node.K3sPaths;
import dev.hearth.node.NodeShell;
import dev.hearth.port.NodeStatus;
import dev.hearth.port.ObjectRef;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code hearth upgrade}, as a person types it. */
@Timeout(180)
class UpgradeCommandTest extends TypedCommands {
    @Test
    void nodesGetTheNewPatchOneAfterTheOtherBehindASnapshot() throws Exception {
        List<ClusterDraft.Node> nodes = new ArrayList<>(bench.firstDraft().nodes());
        nodes.add(1, new ClusterDraft.Node("node4", "192.168.5.14", "", "agent", "", ClusterDraft.Ssh.empty()));
        build(nodes, "control-plane");
        String planned = versions().iterator().next();
        all("v1.36.1+k3s1");
        assertEquals(ExitCodes.OK, run("apply", plan), this::all);
        assertTrue(out.toString().contains("Ready: 0 changes"), "an upgrade is its own decision");
        assertEquals(ExitCodes.CHANGES, run("upgrade", plan, "--dry-run"), this::all);
        assertEquals(Set.of("v1.36.1+k3s1"), versions());

        assertEquals(ExitCodes.OK, run("upgrade", plan), this::all);
        assertEquals(Set.of(planned), versions());
        List<String> done = out.toString()
                .lines()
                .filter(line -> line.matches(".* node\\d/upgrade +Done .*"))
                .map(line -> line.replaceAll(".* (node\\d)/upgrade.*", "$1"))
                .toList();
        assertEquals(List.of("node1", "node2", "node3", "node4"), done, this::all);
        assertTrue(out.toString().indexOf("cluster/snapshot") < out.toString().indexOf("node1/upgrade"), this::all);
        assertTrue(
                bench.operations()
                        .snapshots(spec())
                        .all()
                        .getFirst()
                        .name()
                        .startsWith("hearth-before-" + planned.replace('+', '-')),
                this::all);

        assertEquals(ExitCodes.OK, run("upgrade", plan), this::all);
        assertTrue(out.toString().contains("Ready: 0 changes"), this::all);
        assertEquals(1, bench.operations().snapshots(spec()).all().size());
        assertEquals(ExitCodes.OK, run("status", plan, "--steps"), this::all);
    }

    @Test
    void aNewerHearthChangesNothingUntilItIsAskedTo() throws Exception {
        build(1, "control-plane");
        Releases old = bench.artifacts("practice").releases(Sources.upstream());
        bench.homelab()
                .bring(new Releases(
                        old.k3s(),
                        new Releases.KubeVip("v99.0.0", old.kubeVip().image().replaceAll(":.*", ":v99.0.0")),
                        old.others()));
        assertEquals(ExitCodes.OK, run("status", plan), this::all);
        assertTrue(out.toString().contains("Newer versions come with this Hearth: kube-vip v99.0.0."), this::all);
        assertEquals(ExitCodes.OK, run("repair", plan), this::all);
        assertTrue(out.toString().contains("Ready: 0 changes"), this::all);

        assertEquals(ExitCodes.OK, run("upgrade", plan), this::all);
        assertTrue(out.toString().contains("Planned from now on: kube-vip v99.0.0."), this::all);
        assertEquals(1, bench.operations().snapshots(spec()).all().size());
        assertEquals(ExitCodes.DEGRADED, run("status", plan, "--steps"), this::all);
        assertFalse(out.toString().contains("Newer versions"), this::all);
        assertEquals(ExitCodes.OK, run("repair", plan), this::all);
        assertTrue(out.toString().contains("Repaired: "), this::all);
        assertEquals(ExitCodes.OK, run("status", plan, "--steps"), this::all);
        assertEquals(ExitCodes.OK, run("upgrade", plan), this::all);
        assertTrue(out.toString().contains("Ready: 0 changes"), this::all);
    }

    /** A home that burnt down gets no cluster whose versions nobody mends any more. */
    @Test
    void aClusterThatBeginsAnewBeginsWithWhatThisHearthBrings() throws Exception {
        build(1, "control-plane");
        Releases old = bench.artifacts("practice").releases(Sources.upstream());
        bench.homelab()
                .bring(new Releases(
                        old.k3s(),
                        new Releases.KubeVip("v99.0.0", old.kubeVip().image().replaceAll(":.*", ":v99.0.0")),
                        old.others()));
        bench.homelab().power("node1", false);
        assertEquals(old, bench.prepare(spec()).releases(), "who is away may have it");
        bench.homelab().reinstall("node1");
        bench.homelab().power("node1", true);
        until("192.168.5.11");
        bench.hosts().pin(node(1).access(), bench.hosts().hostKey(node(1).access()));
        assertTrue(bench.operations().script(spec()).contains("kube-vip v99.0.0"), "the script builds the same");
        assertEquals(ExitCodes.OK, run("apply", plan), this::all);
        assertEquals(
                "v99.0.0",
                bench.artifacts("practice")
                        .releases(Sources.upstream())
                        .kubeVip()
                        .version());
        assertTrue(api().objects()
                .get(new ObjectRef("apps/v1", "DaemonSet", "kube-system", "kube-vip-ds"))
                .orElseThrow()
                .content()
                .toString()
                .contains(":v99.0.0"));
    }

    /** It would be refused for good otherwise, with all that comes beside k3s. */
    @Test
    void anotherMinorOfK3sHoldsNothingElseUp() throws Exception {
        build(1, "control-plane");
        Releases old = bench.artifacts("practice").releases(Sources.upstream());
        String running = versions().iterator().next();
        bench.homelab().bring(new Releases(old.k3s().at("v1.99.0+k3s1").orElseThrow(), old.kubeVip(), old.others()));
        assertEquals(ExitCodes.OK, run("status", plan), this::all);
        assertFalse(out.toString().contains("Newer versions"), this::all);
        assertEquals(ExitCodes.FINDINGS, run("upgrade", plan), this::all);

        bench.homelab()
                .bring(new Releases(
                        old.k3s().at("v1.99.0+k3s1").orElseThrow(),
                        new Releases.KubeVip("v99.0.0", old.kubeVip().image().replaceAll(":.*", ":v99.0.0")),
                        old.others()));
        assertEquals(ExitCodes.OK, run("status", plan), this::all);
        assertTrue(out.toString().contains("Newer versions come with this Hearth: kube-vip v99.0.0."), this::all);
        assertEquals(ExitCodes.OK, run("upgrade", plan), this::all);
        assertTrue(out.toString().contains("Planned from now on: kube-vip v99.0.0."), this::all);
        assertEquals(ExitCodes.OK, run("repair", plan), this::all);
        assertEquals(Set.of(running), versions());
        assertEquals(ExitCodes.OK, run("status", plan, "--steps"), this::all);
        assertFalse(out.toString().contains("Newer versions"), this::all);
    }

    @Test
    void otherMinorsAndWaysBackAreRefusedAndAServerAwayHoldsAllUp() throws Exception {
        build(3, "control-plane");
        all("v1.35.9+k3s1");
        assertEquals(ExitCodes.FINDINGS, run("upgrade", plan), this::all);
        assertTrue(err.toString().contains("runs k3s v1.35.9+k3s1"), err::toString);
        all("v1.36.99+k3s1");
        assertEquals(ExitCodes.FINDINGS, run("upgrade", plan), this::all);
        assertTrue(err.toString().contains("runs a newer k3s than planned"), err::toString);
        all("v1.36.1+k3s1");
        bench.homelab().power("node3", false);
        assertFalse(run("upgrade", plan) == ExitCodes.OK, this::all);
        assertFalse(
                out.toString().lines().anyMatch(line -> line.matches(".*/upgrade .*(Upload|Restart) .*")), this::all);
        assertEquals(Set.of("v1.36.1+k3s1"), versions());
    }

    @Test
    void oneThatDidNotComeBackFromAnEarlierRunIsBroughtBackBeforeTheNext() throws Exception {
        List<ClusterDraft.Node> nodes =
                new ArrayList<>(bench.firstDraft().nodes().subList(0, 1));
        List.of("3", "4")
                .forEach(i -> nodes.add(new ClusterDraft.Node(
                        "node" + i, "192.168.5.1" + i, "", "agent", "", ClusterDraft.Ssh.empty())));
        build(nodes, "control-plane");
        shell(node(2)).done(dev.hearth.node.SnapshotCommands.stop(K3sPaths.AGENT_UNIT));
        shell(node(3)).write(K3sPaths.BINARY, "0755", Secret.of("k3s v1.36.1+k3s1 (amd64)\n"));
        shell(node(3)).restart(K3sPaths.AGENT_UNIT);
        bench.homelab().clock().sleep(Duration.ofSeconds(60));
        assertEquals(ExitCodes.OK, run("upgrade", plan), this::all);
        assertTrue(
                out.toString().indexOf("node3/upgrade              Done")
                        < out.toString().indexOf("node4/upgrade              Working"),
                this::all);
        assertEquals(1, versions().size());
    }

    private NodeShell shell(NodeSpec node) throws Exception {
        return new NodeShell(node.name(), bench.hosts().connect(node.access()));
    }

    /** Each node runs some version, as if it had been built with it. */
    private void all(String version) throws Exception {
        for (NodeSpec node : spec().nodes()) {
            NodeShell shell = shell(node);
            shell.write(K3sPaths.BINARY, "0755", Secret.of("k3s " + version + " (amd64)\n"));
            shell.restart(node.role() == Role.SERVER ? K3sPaths.SERVER_UNIT : K3sPaths.AGENT_UNIT);
        }
        bench.homelab().clock().sleep(Duration.ofSeconds(60));
    }

    private Set<String> versions() throws Exception {
        while (bench.network()
                .api(Ipv4.of("192.168.5.200"), Duration.ofSeconds(1))
                .isEmpty()) {
            bench.homelab().clock().sleep(Duration.ofSeconds(1));
        }
        return api().nodes().stream().map(NodeStatus::kubeletVersion).collect(Collectors.toSet());
    }

    private ClusterSpec spec() throws Exception {
        return bench.check(bench.planFiles().read(Path.of(plan)).draft()).spec();
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.app.cli.ExitCodes;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.engine.run.Event;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A cluster of other hands whose Nodes are called as their machines are, with the domain, as is usual on RHEL and its
 * kin.
 */
@Timeout(120)
class WholeNamesTest extends TypedCommands {
    private static final String DOMAIN = ".home.lan";

    /** As k3s's own installer does it. */
    private void stands() throws Exception {
        ClusterDraft draft = bench.firstDraft();
        ClusterSpec spec = bench.check(draft.withPlatform(draft.platform().withScope("control-plane")))
                .spec();
        for (NodeSpec node : spec.nodes()) {
            bench.homelab().call(node.name(), node.name() + DOMAIN);
            bench.hosts().pin(node.access(), bench.hosts().hostKey(node.access()));
        }
        List<NodeSpec> nodes = spec.nodes().stream()
                .map(node -> new NodeSpec(node.name() + DOMAIN, node.role(), node.access(), node.address(), null))
                .toList();
        ClusterSpec whole = new ClusterSpec(
                spec.name(), spec.addresses(), null, nodes, null, spec.sources(), spec.order(), spec.decisions());
        assertEquals(
                Event.Outcome.READY,
                bench.start(bench.prepare(whole), Event.Mode.APPLY, entry -> {}, line -> {})
                        .await());
    }

    @Test
    void itIsAdoptedGrowsAndShrinks() throws Exception {
        stands();
        String mine = folder.resolve("mine.yaml").toString();
        assertEquals(
                ExitCodes.OK,
                run("adopt", mine, "--name", "mine", "--host", "192.168.5.11", "--user", "homelab"),
                this::all);
        assertEquals(List.of("node1.home.lan", "node2.home.lan", "node3.home.lan"), names(mine));
        assertEquals(ExitCodes.CHANGES, run("plan", mine), "the kubeconfig on this computer");
        assertEquals(
                ExitCodes.OK,
                run("add-node", mine, "--name", "node4", "--host", "192.168.5.14", "--accept-new-host-keys"),
                this::all);
        assertEquals(
                Stream.concat(names(mine).stream().limit(3), Stream.of("node4")).toList(), members());
        assertEquals(ExitCodes.OK, run("status", mine, "--steps"), this::all);
        assertEquals(ExitCodes.OK, run("snapshot", "take", mine), this::all);
        assertEquals(ExitCodes.OK, run("remove-node", mine, "node4", "--confirm", "node4"), this::all);
        assertEquals(names(mine), members());
    }

    private List<String> names(String file) throws Exception {
        return bench.planFiles().read(Path.of(file)).draft().nodes().stream()
                .map(ClusterDraft.Node::name)
                .toList();
    }
}

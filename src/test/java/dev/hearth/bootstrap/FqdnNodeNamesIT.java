// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.cli.ExitCodes;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.engine.state.RunEvent;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests an imported cluster whose nodes are named by their fully qualified host names, as is usual on RHEL and its
 * derivatives.
 */
@Timeout(120)
class FqdnNodeNamesIT extends AbstractCommandTest {
    private static final String DOMAIN = ".home.lan";

    /** Builds the cluster with the node names that the k3s installer would choose. */
    private void buildExistingCluster() throws Exception {
        ClusterDraft draft = adapters.initialDraft();
        ClusterSpec spec = ClusterDraftValidator.validate(
                        draft.withPlatform(draft.platform().withScope("control-plane")))
                .spec();
        for (NodeSpec node : spec.nodes()) {
            adapters.homelab().renameHost(node.name(), node.name() + DOMAIN);
            adapters.hosts().pin(node.access(), adapters.hosts().fetchHostKey(node.access()));
        }
        List<NodeSpec> nodes = spec.nodes().stream()
                .map(node -> new NodeSpec(node.name() + DOMAIN, node.role(), node.access(), node.address(), null))
                .toList();
        ClusterSpec fqdnSpec = new ClusterSpec(
                spec.name(), spec.addresses(), null, nodes, null, spec.sources(), spec.order(), spec.decisions());
        assertEquals(
                RunEvent.Outcome.READY,
                adapters.useCases()
                        .runPlan()
                        .start(
                                adapters.useCases().buildCluster().plan(fqdnSpec),
                                RunEvent.Mode.APPLY,
                                entry -> {},
                                line -> {})
                        .await());
    }

    @Test
    void importsClusterThenAddsAndRemovesNode() throws Exception {
        buildExistingCluster();
        String importedPlan = folder.resolve("mine.yaml").toString();
        assertEquals(
                ExitCodes.OK,
                run("adopt", importedPlan, "--name", "mine", "--host", "192.168.5.11", "--user", "homelab"),
                this::output);
        assertEquals(List.of("node1.home.lan", "node2.home.lan", "node3.home.lan"), plannedNodeNames(importedPlan));
        assertEquals(
                ExitCodes.CHANGES, run("plan", importedPlan), "saving the kubeconfig on this computer must be pending");
        assertEquals(
                ExitCodes.OK,
                run("add-node", importedPlan, "--name", "node4", "--host", "192.168.5.14", "--accept-new-host-keys"),
                this::output);
        assertEquals(
                Stream.concat(plannedNodeNames(importedPlan).stream().limit(3), Stream.of("node4"))
                        .toList(),
                nodeNames());
        assertEquals(ExitCodes.OK, run("status", importedPlan, "--steps"), this::output);
        assertEquals(ExitCodes.OK, run("snapshot", "take", importedPlan), this::output);
        assertEquals(ExitCodes.OK, run("remove-node", importedPlan, "node4", "--confirm", "node4"), this::output);
        assertEquals(plannedNodeNames(importedPlan), nodeNames());
    }

    private List<String> plannedNodeNames(String file) throws Exception {
        return adapters.planFiles().read(Path.of(file)).draft().nodes().stream()
                .map(ClusterDraft.Node::name)
                .toList();
    }
}

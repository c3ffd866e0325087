// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.editor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft.Node;
import dev.hearth.domain.cluster.PreflightDecisions;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.ui.testing.UiSamples;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodeSelectionTest {
    private final NodesFixture page = new NodesFixture();

    @Test
    void scansOnEntryWithoutLoggingInOrSelecting() {
        List<Ipv4> scanned = new ArrayList<>();
        page.adapters.networkScanner = (targets, nodes, _) -> {
            assertEquals(List.of(), nodes, "the scanner logs in to the nodes that it is given");
            scanned.addAll(targets);
            return UiSamples.occupancy();
        };
        page.enter(UiSamples.draft().withNodes(List.of(UiSamples.node("one", "192.168.1.11"))));
        assertEquals(253, scanned.size());
        assertFalse(scanned.contains(Ipv4.of("192.168.1.150")), "this computer is not scanned");
        assertEquals(
                List.of("one true", "node2 false", " false"),
                page.nodes.machines().stream()
                        .map(row -> row.name() + " " + row.isSelected())
                        .toList());

        page.nodes.onLeave();
        page.nodes.onEnter();
        assertEquals(253, scanned.size(), "the result is reused");
    }

    @Test
    void proposesValidAndUniqueNames() {
        page.enter("key").toggle(11, 12, 13, 14);
        assertEquals(List.of("alpha", "beta-box", "node1", "alpha-2"), page.column(Node::name));
        assertTrue(page.draft.controlPlaneSpec().isPresent());
        assertEquals("in the DHCP range", page.row(120).description());
    }

    @Test
    void adoptsHostNamesUnlessUserHasChosenName() {
        page.findings = node -> List.of(NodesFixture.passed("id.name", node, "Pi.lan"));
        page.enter("key").toggle(11, 12, 13);
        page.nodes.select(1);
        page.type("nodes.name", "mine");

        assertFalse(page.nodes.onPrimaryAction());

        assertEquals(List.of("pi", "mine", "pi-2"), page.column(Node::name));
        assertEquals(List.of("next"), page.navigations, "the renamed nodes are checked before the page is left");
        assertTrue(page.nodes.preflight().hasPassed());
    }

    @Test
    void neverRenamesNodesOfStoredPlan() {
        page.findings = node -> List.of(NodesFixture.passed("id.name", node, "other"));
        page.enter(UiSamples.draft()).toggle(12, 12);
        page.waitForChecks();
        assertEquals(UiSamples.draft().nodes(), page.draft.get().nodes());
    }

    @Test
    void proposesOddNumberOfServersUntilUserChoosesRole() {
        page.enter("key").toggle(11, 12);
        assertEquals(List.of("server", "agent"), page.column(Node::role));
        page.toggle(13, 14);
        assertEquals(List.of("server", "server", "server", "agent"), page.column(Node::role));
        page.nodes.selection().setRole(0, "agent");
        page.toggle(14);
        assertEquals(List.of("agent", "server", "server"), page.column(Node::role));
    }

    @Test
    void fillsNodesWithoutHostOfOlderDraft() {
        page.enter(UiSamples.draft().withNodes(List.of(UiSamples.node("node1", ""), UiSamples.node("node2", ""))));
        page.toggle(11);
        assertEquals(List.of("192.168.1.11", ""), page.column(Node::host));
    }

    @Test
    void restoresOrderWhenSeveralNodesAreSelectedAgain() {
        page.enter(UiSamples.draft()).toggle(11, 12, 13, 11, 12, 13);
        assertEquals(List.of("node1", "node2", "node3"), page.column(Node::name));
    }

    @Test
    void dropsDecisionsWhenNodeIsDeselectedOrReplaced() {
        Set<String> device = Set.of("lan/192.168.1.200");
        page.enter(UiSamples.draft()
                .withDecisions(new PreflightDecisions(
                        Set.of("node3/res.mem", "node1/res.mem", "lan/192.168.1.200"), Set.of("node3/net.fw"))));
        page.toggle(13);
        assertEquals(
                new PreflightDecisions(Set.of("node1/res.mem", "lan/192.168.1.200"), Set.of()),
                page.draft.get().decisions());
        page.nodes.select(0);
        page.type("nodes.host", "192.168.1.77");
        assertEquals(device, page.draft.get().accepted());
    }

    @Test
    void showsMeasuredResourcesUntilHostChanges() {
        page.adapters.preflight = _ -> UiSamples.passingReport();
        page.enter(UiSamples.draft()).waitForChecks();
        assertEquals(
                "Debian 12 · 7.8 GiB · 214 GiB free", page.row(12).description().replace('\u00a0', ' '));
        page.nodes.select(1);
        page.type("nodes.host", "192.168.1.22");
        assertEquals("", page.row(22).description());
    }
}

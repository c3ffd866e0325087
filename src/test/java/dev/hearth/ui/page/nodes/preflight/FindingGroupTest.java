// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.preflight;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.PreflightDecisions;
import dev.hearth.domain.cluster.Remediation;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.i18n.Texts;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.RemediationOffer;
import dev.hearth.port.Preflight.Status;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FindingGroupTest {
    private static final Texts TEXTS = Texts.forLocale(Locale.ENGLISH);

    @Test
    void groupsSameProblemWithWorstFirstAndKeepsEachValue() {
        List<FindingGroup> groups = FindingGroup.of(
                List.of(lowMemory("node1", "1.0 GiB"), lowMemory("node2", "0.5 GiB"), unreachable("node3")),
                PreflightDecisions.NONE);
        assertEquals(
                List.of(List.of("node3"), List.of("node1", "node2")),
                groups.stream().map(FindingGroup::nodes).toList());
        String text = groups.getLast().text(TEXTS).toPlainText(TEXTS);
        assertTrue(text.matches("(?s).*node1[^\n]*1\\.0 GiB.*node2[^\n]*0\\.5 GiB.*"), text);
    }

    @Test
    void namesEveryNodeInTitle() {
        FindingGroup group = FindingGroup.of(
                        List.of(unreachable("node1"), unreachable("node2")), PreflightDecisions.NONE)
                .getFirst();
        assertEquals(
                "node1 is unreachable over SSH (also node2)", group.text(TEXTS).title());
    }

    @Test
    void separatesAcceptedFindingsFromOpenOnes() {
        List<FindingGroup> groups = FindingGroup.of(
                List.of(lowMemory("node1", "1 GiB"), lowMemory("node2", "1 GiB")),
                PreflightDecisions.NONE.withAccepted(Set.of("node1/res.mem")));
        assertEquals(
                List.of(FindingGroup.Resolution.ACCEPTED, FindingGroup.Resolution.OPEN),
                groups.stream().map(FindingGroup::resolution).toList());
    }

    @Test
    void foldsConsequenceUnderItsCause() {
        Finding cause = unreachable("node1");
        Finding consequence = lowMemory("node2", "1 GiB").withCause(cause);
        assertEquals(
                List.of(new FindingGroup(List.of(cause), List.of(consequence), FindingGroup.Resolution.OPEN)),
                FindingGroup.of(List.of(consequence, cause), PreflightDecisions.NONE));
    }

    @Test
    void foldsBlockedPortsUnderFirewallUntilItIsAccepted() {
        List<RemediationOffer> rules =
                List.of(new RemediationOffer(Remediation.FIREWALL, "node2", List.of("ufw allow")));
        Finding firewall = new Finding(
                        "net.fw", "node2", Status.SHOULD_FIX, "ufw", Problem.warning(ProblemCode.PREFLIGHT_FIREWALL))
                .withOffers(rules);
        Finding ports = new Finding(
                        "net.mesh.ports",
                        "node1",
                        Status.BLOCKING,
                        "node2 8472/udp",
                        Problem.blocking(ProblemCode.PREFLIGHT_MESH_PORTS))
                .withOffers(rules);
        List<Finding> both = List.of(ports, firewall);

        List<FindingGroup> open = FindingGroup.of(both, PreflightDecisions.NONE);
        assertEquals(List.of(new FindingGroup(List.of(firewall), List.of(ports), FindingGroup.Resolution.OPEN)), open);
        assertTrue(open.getFirst().problem().isBlocking());
        assertEquals(new CheckStatus(CheckStatus.Kind.PROBLEMS, 1), CheckStatus.of(List.of(firewall), open));

        assertEquals(
                List.of(List.of(ports), List.of(firewall)),
                FindingGroup.of(both, PreflightDecisions.NONE.withAccepted(Set.of("node2/net.fw"))).stream()
                        .map(FindingGroup::findings)
                        .toList());
    }

    private static Finding lowMemory(String node, String found) {
        return new Finding(
                "res.mem",
                node,
                Status.SHOULD_FIX,
                found,
                Problem.warning(
                        ProblemCode.PREFLIGHT_MEMORY, Map.of("node", node, "found", found, "required", "4 GiB")));
    }

    private static Finding unreachable(String node) {
        return new Finding(
                "ssh",
                node,
                Status.BLOCKING,
                "",
                Problem.blocking(
                        ProblemCode.SSH_UNREACHABLE, Map.of("node", node, "host", node + ".lan", "port", "22")));
    }
}

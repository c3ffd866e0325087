// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.cluster;

import static dev.hearth.domain.cluster.Drafts.good;
import static dev.hearth.domain.cluster.Drafts.with;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.hearth.domain.net.AddressMap;
import dev.hearth.domain.net.Claims;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.net.Owner;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The API at a server's own address, as k3sup, k3s-ansible and a plain install leave it. */
class ApiNodeTest {
    /** Three nodes, the API at the second one's address. */
    private static ClusterDraft draft(String role, String adopted) {
        List<ClusterDraft.Node> nodes = good().nodes().stream()
                .map(node -> new ClusterDraft.Node(
                        node.name(),
                        node.host(),
                        "",
                        node.name().equals("node2") ? role : "server",
                        "",
                        ClusterDraft.Ssh.empty(),
                        adopted))
                .toList();
        return with(good(), "network.vip", "192.168.5.12").withNodes(nodes);
    }

    private static ClusterSpec adopted() {
        return Objects.requireNonNull(
                ClusterDrafts.check(draft("server", "yes")).spec(),
                () -> ClusterDrafts.check(draft("server", "yes")).problems().toString());
    }

    private static List<ProblemCode> against(ClusterDraft draft) {
        assertNull(ClusterDrafts.check(draft).spec());
        return ClusterDrafts.check(draft).problems().stream()
                .filter(Problem::blocks)
                .map(Problem::code)
                .distinct()
                .toList();
    }

    @Test
    void onlyAnAdoptedServerMayHaveIt() {
        assertEquals(Optional.of("node2"), adopted().apiNode().map(NodeSpec::name));
        assertEquals(
                List.of(ProblemCode.ADDRESS_CONFLICT),
                against(draft("server", "")),
                "a new cluster gets an address that moves");
        assertEquals(List.of(ProblemCode.ADDRESS_CONFLICT), against(draft("agent", "yes")), "an agent has no API");
        assertEquals(
                Optional.empty(),
                Objects.requireNonNull(ClusterDrafts.check(with(draft("server", "yes"), "network.vip", "192.168.5.200"))
                                .spec())
                        .apiNode());
    }

    /** A user that is missing is one thing, and no reason to call the address a conflict. */
    @Test
    void whatElseIsMissingMakesItNoConflict() {
        assertEquals(
                List.of(ProblemCode.FIELD_EMPTY), against(draft("server", "yes").withSsh(ClusterDraft.Ssh.empty())));
    }

    @Test
    void onTheMapTheAddressIsTheServers() {
        Claims claims = ClusterDrafts.claims(draft("server", "yes")).orElseThrow();
        AddressMap map = AddressMap.of(claims);
        assertEquals(
                List.of(Owner.node("node2")),
                map.owners(map.cell(Ipv4.of("192.168.5.12")).orElseThrow()));
        assertEquals(List.of(), claims.conflicts());
        assertNotEquals(
                List.of(),
                ClusterDrafts.claims(draft("server", "")).orElseThrow().conflicts());
        assertEquals(
                Optional.of(Ipv4.of("192.168.5.14")),
                adopted().addresses().forNode(),
                "a further node finds its place as ever");
    }

    @Test
    void itNeitherMovesNorLeaves() {
        assertEquals(
                Optional.of(ProblemCode.DRILL_NO_VIP),
                Objections.drill(adopted()).map(Problem::code));
        assertEquals(
                Optional.of(ProblemCode.API_AT_NODE),
                Objections.removal(adopted(), "node2").map(Problem::code));
        assertEquals(
                Optional.of(ProblemCode.ADOPTED_NODE_STAYS),
                Objections.removal(adopted(), "node1").map(Problem::code));
        assertEquals(
                Optional.of(ProblemCode.ADOPTED_NODE_STAYS),
                Objections.wholeCluster(adopted()).map(Problem::code),
                "so nothing takes the address off its interface");
    }
}

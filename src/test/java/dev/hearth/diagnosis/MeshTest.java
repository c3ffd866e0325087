// SPDX-License-Identifier: Apache-2.0
package dev.hearth.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.Decisions;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.node.Survey;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Link;
import dev.hearth.port.Preflight.Report;
import dev.hearth.port.Preflight.Status;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What nodes say of one another's ports. */
class MeshTest {
    private static final String ALL_WELL = """
            survey=1
            mesh=192.168.5.12 tcp 6443 ok
            mesh=192.168.5.12 tcp 2379 ok
            mesh=192.168.5.12 udp 8472 ok
            mesh=192.168.5.13 tcp 6443 ok
            mesh=192.168.5.13 udp 8472 ok
            mesh.mtu=192.168.5.12 1500 ok
            mesh.mtu=192.168.5.13 1500 ok
            end=ok
            """;

    private static Mesh mesh(String right, String wrong, String lineOfNode2) throws ProblemException {
        List<Subject> nodes = PreflightChecksTest.subjects(lineOfNode2);
        return new Mesh(nodes.getFirst(), nodes, Optional.of(Survey.parse("node1", ALL_WELL.replace(right, wrong))));
    }

    @Test
    void everyPairKnocksOnWhatItNeeds() throws ProblemException {
        List<Subject> nodes = PreflightChecksTest.subjects("");
        List<String> knocks = Mesh.knocks(nodes.getFirst(), nodes);
        assertEquals(10, knocks.size());
        assertEquals(
                List.of(
                        "tcp:10250:192.168.5.12",
                        "udp:8472:192.168.5.12",
                        "tcp:6443:192.168.5.12",
                        "tcp:2379:192.168.5.12",
                        "tcp:2380:192.168.5.12"),
                knocks.subList(0, 5));
        assertEquals(
                knocks,
                Mesh.callers(nodes.getFirst(), nodes),
                "three servers expect of each other what they need of each other");
    }

    @Test
    void nobodyWaitsForAnAnswerOfTheVxlanOfANodeThatRuns() throws ProblemException {
        List<Subject> nodes = PreflightChecksTest.subjects("old.config=home\nold.unit=k3s active");
        assertEquals(
                List.of("udp:8472:192.168.5.13"),
                Mesh.knocks(nodes.getFirst(), nodes).stream()
                        .filter(knock -> knock.startsWith("udp"))
                        .toList());
        assertTrue(Mesh.callers(nodes.get(1), nodes).stream().allMatch(knock -> knock.startsWith("tcp")));
        assertTrue(
                Mesh.knocks(nodes.get(1), nodes).contains("udp:8472:192.168.5.11"), "its way to the others is tried");
        List<Subject> stopped = PreflightChecksTest.subjects("old.config=home\nold.unit=k3s inactive");
        assertTrue(Mesh.knocks(stopped.getFirst(), stopped).contains("udp:8472:192.168.5.12"));
    }

    @ParameterizedTest
    @CsvSource({"1500 ok, OK", "1500 lost, NOT_CHECKED", "1400 ok, NOT_CHECKED"})
    void theLargePacketsThatCameToANewcomerCountForIt(String came, Status status) throws ProblemException {
        Mesh member = mesh("mtu=192.168.5.13 1500 ok", "mtu=192.168.5.13 " + came, "");
        Mesh newcomer = new Mesh(
                member.nodes().getLast(), member.nodes(), Optional.of(Survey.parse("node3", "survey=1\nend=ok\n")));
        assertEquals(status, newcomer.largePackets(List.of(member, newcomer)).status());
    }

    @Test
    void allWellIsOk() throws ProblemException {
        Mesh mesh = mesh("", "", "");
        assertEquals(Outcome.ok("5/5"), mesh.open());
        assertEquals(Outcome.ok("1500"), mesh.largePackets(List.of()));
    }

    @Test
    void aLinkTellsTimeLossPacketsAndPorts() throws ProblemException {
        Mesh mesh = mesh("12 tcp 2379 ok", "12 tcp 2379 refused", "");
        List<Link> links = Links.of(List.of(mesh));
        assertEquals(List.of("node2", "node3"), links.stream().map(Link::to).toList());
        assertEquals(
                new Link(
                        "node1",
                        "node2",
                        Optional.of(0.4),
                        Optional.of(33),
                        Optional.of(1500),
                        true,
                        List.of("6443/tcp", "8472/udp"),
                        List.of("2379/tcp")),
                links.getFirst());
        assertEquals(Optional.empty(), links.getLast().rttMillis(), "no ping came back");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "12 tcp 6443 ok|12 tcp 6443 refused|node2 6443/tcp (refused)",
                "13 udp 8472 ok|13 udp 8472 timeout|node3 8472/udp (timeout)",
                "12 tcp 2379 ok|12 tcp 2379 unreachable|node2 2379/tcp (unreachable)",
            })
    void aPortThatIsShutBlocksAndIsNamed(String right, String wrong, String found) throws ProblemException {
        Outcome outcome = mesh(right, wrong, "").open();
        assertEquals(Status.BLOCKING, outcome.status());
        assertEquals(found, outcome.found());
    }

    @Test
    void aNodeThatIsToJoinKnocksAtTheSharedAddressAndMustBeHeard() throws ProblemException {
        List<Subject> nodes = PreflightChecksTest.subjects(
                "old.config=home\nold.data=server\nnet.address=eth0 192.168.5.200/32 static");
        String vip = nodes.getFirst().spec().addresses().vip().toString();
        assertTrue(Mesh.joins(nodes.getFirst(), nodes));
        assertFalse(Mesh.joins(nodes.get(1), nodes), "it is in the cluster");
        assertFalse(Mesh.joins(nodes.getFirst(), PreflightChecksTest.subjects("")), "there is no cluster yet");
        assertFalse(
                Mesh.joins(nodes.getFirst(), PreflightChecksTest.subjects("old.config=home\nold.data=server")),
                "it began, and was cut short before it had the address");
        assertEquals("tcp:6443:" + vip, Mesh.knocks(nodes.getFirst(), nodes).getLast());
        for (String answer : List.of("ok", "timeout")) {
            Mesh mesh = new Mesh(
                    nodes.getFirst(),
                    nodes,
                    Optional.of(Survey.parse(
                            "node1", ALL_WELL.replace("end=ok", "mesh=" + vip + " tcp 6443 " + answer + "\nend=ok"))));
            assertEquals(
                    answer.equals("ok")
                            ? Outcome.ok(vip)
                            : Outcome.blocking(ProblemCode.ADD_VIP_UNREACHED, vip + " (timeout)", vip),
                    mesh.shared());
            assertEquals(Status.OK, mesh.open().status(), "it is no node's port");
        }
    }

    @Test
    void aServersOwnAddressIsKnockedAtOnceAndCountsForBoth() throws ProblemException {
        List<Subject> nodes = PreflightChecksTest.joiningAtAnOwnAddress();
        Subject joining = nodes.getLast();
        assertTrue(Mesh.joins(joining, nodes));
        List<String> knocks = Mesh.knocks(joining, nodes);
        assertEquals(knocks.stream().distinct().toList(), knocks);
        assertTrue(knocks.contains("tcp:6443:192.168.5.12"), knocks.toString());
        String answer = "survey=1\nmesh=192.168.5.12 tcp 10250 ok\nmesh=192.168.5.12 tcp 6443 timeout\nend=ok\n";
        Mesh mesh = new Mesh(joining, nodes, Optional.of(Survey.parse("node3", answer)));
        assertEquals(
                Outcome.blocking(ProblemCode.ADD_VIP_UNREACHED, "192.168.5.12 (timeout)", "192.168.5.12"),
                mesh.shared());
        assertEquals("node2 6443/tcp (timeout)", mesh.open().found());
    }

    @Test
    void largePacketsThatAreLostAreNamed() throws ProblemException {
        Outcome outcome = mesh("mtu=192.168.5.13 1500 ok", "mtu=192.168.5.13 1500 lost", "")
                .largePackets(List.of());
        assertEquals(Status.SHOULD_FIX, outcome.status());
        assertEquals("node3 1500", outcome.found());
    }

    /** Node3 is new, and found in order by itself. */
    @Test
    void theWaysToANewcomerAreItsConcernWhoeverFindsThemShut() throws ProblemException {
        Report report = new Report(
                Instant.EPOCH,
                List.of(
                        mesh("13 udp 8472 ok", "13 udp 8472 timeout", "").open().on("net.mesh.ports", "node1"),
                        mesh("mtu=192.168.5.13 1500 ok", "mtu=192.168.5.13 1500 lost", "")
                                .largePackets(List.of())
                                .on("net.mtu.path", "node1"),
                        Outcome.blocking(ProblemCode.PREFLIGHT_MESH, "node2 192.168.5.12, node3 192.168.5.13", "ping")
                                .on("net.mesh", "node1"),
                        Outcome.blocking(ProblemCode.PREFLIGHT_HOSTNAME_TWICE, "node3 (node1, node3)", "-")
                                .on("id.hostname", "node1")));
        assertEquals(List.of("node1/net.mesh.ports", "node1/net.mtu.path", "node1/net.mesh"), open(report, "node3"));
        assertEquals(List.of("node1/net.mesh"), open(report, "node2"));
        assertEquals(List.of(), open(report, "node"), "which is how other names begin");
    }

    private static List<String> open(Report report, String newcomer) {
        return report.with(report.about(newcomer)).open(Decisions.NONE).stream()
                .map(Finding::id)
                .toList();
    }

    /** The kernel has its VXLAN port and answers no knock; k3s may not run on it just now. */
    @Test
    void aNodeOfThisClusterNeedNotAnswerByUdpOrOnPortsThatItDoesNotServe() throws ProblemException {
        assertEquals(
                Status.OK,
                mesh("12 udp 8472 ok", "12 udp 8472 timeout", "old.config=home")
                        .open()
                        .status());
        assertEquals(
                Status.OK,
                mesh("12 tcp 2379 ok", "12 tcp 2379 refused", "old.config=home")
                        .open()
                        .status());
        assertEquals(
                Status.BLOCKING,
                mesh("12 tcp 6443 ok", "12 tcp 6443 timeout", "old.config=home")
                        .open()
                        .status());
    }

    @Test
    void aNodeThatCannotTellIsNotChecked() throws ProblemException {
        List<Subject> nodes = PreflightChecksTest.subjects("");
        Mesh mesh = new Mesh(nodes.getFirst(), nodes, Optional.empty());
        assertEquals(Status.NOT_CHECKED, mesh.open().status());
        assertEquals(Status.NOT_CHECKED, mesh.largePackets(List.of()).status());
    }
}

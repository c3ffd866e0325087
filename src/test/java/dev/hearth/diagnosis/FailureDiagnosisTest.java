// SPDX-License-Identifier: Apache-2.0
package dev.hearth.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.port.Diagnosis.Failure;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Report;
import dev.hearth.port.Preflight.Status;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which of the things that are wrong is behind a failure. */
class FailureDiagnosisTest {
    /** {@code node1/time.skew!} stops a build, {@code node1/time.skew} should be put right. */
    private static Finding finding(String id) {
        String[] parts = id.replace("!", "").split("/");
        Status status = id.endsWith("!") ? Status.BLOCKING : Status.SHOULD_FIX;
        return new Finding(
                parts[1],
                parts[0].equals("cluster") ? "" : parts[0],
                status,
                "-",
                Problem.warning(ProblemCode.PREFLIGHT_CLOCK, Map.of()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                // A wait that timed out is explained by the part that waited.
                "STEP_TIMEOUT|join|node2|node1/res.disk node2/res.disk! node3/time.skew! node2/res.mem|node3/time.skew node2/res.disk",
                "STEP_TIMEOUT|cert-manager||node1/net.mesh.ports! node3/net.mesh.ports! node1/res.mem node2/net.wifi|node1/net.mesh.ports node2/net.wifi",
                "STEP_TIMEOUT|join|node2|node1/os.virt node2/os.virt!|node2/os.virt",
                "STEP_TIMEOUT|kube-vip||node1/res.mem node2/net.wifi|node2/net.wifi",
                "WEBHOOK_SILENT|cert-manager||node1/time.skew! node2/net.fw node1/net.mesh.ports!|node1/net.mesh.ports node2/net.fw",
                // Of one check, what stops a build, then what is where it failed.
                "K3S_CLOCK_WRONG|join|node2|node1/time.sync node2/time.sync node3/time.skew!|node3/time.skew node2/time.sync",
                "K3S_NO_MEMORY_CGROUP|join|node2|node1/os.cgroup! node2/time.skew!|''",
                "VIP_TAKEN|kube-vip||cluster/ip.vip.free! node2/old.vip!|node2/old.vip cluster/ip.vip.free",
                // It names its cause itself.
                "SUDO_PASSWORD_WRONG|nodes|node2|node2/time.skew! node2/res.disk!|''"
            })
    void theMostTellingFindingIsFirst(ProblemCode code, String component, String node, String wrong, String causes) {
        Failure failure = new Failure(Problem.blocking(code, Map.of()), component, node == null ? "" : node);
        assertEquals(
                causes,
                FailureDiagnosis.causes(
                                failure,
                                Arrays.stream(wrong.split(" "))
                                        .map(FailureDiagnosisTest::finding)
                                        .toList())
                        .stream()
                        .map(Finding::id)
                        .collect(Collectors.joining(" ")));
    }

    @Test
    void noMachineIsAskedWhenFailuresNameTheirCause() throws Exception {
        Failure failure = new Failure(Problem.blocking(ProblemCode.SUDO_PASSWORD_WRONG, Map.of()), "nodes", "node1");
        FailureDiagnosis diagnosis = new FailureDiagnosis(spec -> {
            throw new AssertionError("a wrong password would be tried once more");
        });
        assertEquals(List.of(), diagnosis.look(null, List.of(failure)).causes(failure));
    }

    /** The first look asks nobody to mend these. */
    @Test
    void whatIsOnlyToldOfANodeThatWorksIsSuspectedToo() throws Exception {
        Subject node = PreflightChecksTest.subjects(
                        "old.config=home\nold.service=docker\nres.disk=10485760 125829120 ext4 /var/lib")
                .get(1);
        Report report = new Report(
                Instant.EPOCH, NodePreflight.CHECKS.stream().map(node::judged).toList());
        Failure failure = new Failure(Problem.blocking(ProblemCode.STEP_TIMEOUT, Map.of()), "k3s", "node2");
        assertEquals(
                List.of("node2/res.disk"),
                new FailureDiagnosis(spec -> report)
                        .look(node.spec(), List.of(failure)).causes(failure).stream()
                                .map(Finding::id)
                                .toList());
    }

    /** A check that is renamed would never be suspected again. */
    @Test
    void allSuspectsAreChecksThatThereAre() {
        Set<String> known = Stream.concat(
                        NodePreflight.CHECKS.stream().map(NodeCheck::id),
                        Stream.of(
                                "ssh",
                                "old.k3s",
                                "id.hostname",
                                "time.sync",
                                "time.skew",
                                "net.mesh",
                                "net.mtu",
                                "ip.vip.free",
                                "ip.dup",
                                "net.mesh.ports",
                                "net.mtu.path",
                                DesktopWay.CHECK))
                .collect(Collectors.toSet());
        Set<String> suspects = new TreeSet<>();
        for (ProblemCode code : ProblemCode.values()) {
            for (String component : List.of("nodes", "k3s", "join", "kube-vip", "argo-cd")) {
                suspects.addAll(Suspects.of(new Failure(Problem.blocking(code, Map.of()), component, "")));
            }
        }
        suspects.removeAll(known);
        assertEquals(Set.of(), suspects);
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.preflight;

import static java.util.Map.entry;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.node.ScriptOutput;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Status;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Shows malformed survey values in place of the result of the check that would have used them. */
final class UnexpectedValues {
    private static final Map<String, List<String>> KEYS_BY_CHECK = Map.ofEntries(
            entry("net.cidr", List.of("net.rule", "net.table")),
            entry("net.mesh.ports", List.of("mesh")),
            entry("net.mtu.path", List.of("mesh.mtu")),
            entry("net.out", List.of("net.out")),
            entry("net.ports", List.of("net.port")),
            entry("net.speed", List.of("net.speed")),
            entry("os.iptables", List.of("os.iptables")),
            entry("os.kernel", List.of("os.kernel")),
            entry("os.selinux", List.of("os.selinux")),
            entry("os.swap", List.of("os.swap")),
            entry("os.sysctl", List.of("os.sysctl")),
            entry("res.cpu", List.of("res.cpus")),
            entry("res.disk", List.of("res.disk")),
            entry("res.fs", List.of("res.zfs")),
            entry("res.fsync", List.of("res.fsync")),
            entry("res.inodes", List.of("res.inodes")),
            entry("res.mem", List.of("res.memory-kib")),
            entry("time.sync", List.of("time.synced")));

    private UnexpectedValues() {}

    /** Returns the finding, or one that shows the malformed line. A problem found in the valid values is kept. */
    static Finding showIn(Finding finding, ScriptOutput output) {
        Optional<String> line = KEYS_BY_CHECK.getOrDefault(finding.check(), List.of()).stream()
                .flatMap(key -> output.findUnexpectedLine(key).stream())
                .findFirst();
        if (line.isEmpty() || finding.problem() != null) {
            return finding;
        }
        Problem problem = Problem.info(
                        ProblemCode.SURVEY_UNREADABLE,
                        ScriptOutput.unreadableProblem(finding.node(), line.get())
                                .args())
                .withArg("code", "skipped");
        return new Finding(finding.check(), finding.node(), Status.INFO, line.get(), problem);
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app.cli;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.PlanFiles;
import dev.hearth.ui.Workbench;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A node as it is given on the command line; what is left out is as in a plan file. */
final class NewNode {
    @Option(names = "--name", required = true, paramLabel = "NAME", description = "its name in Kubernetes")
    String name = "";

    @Option(names = "--host", required = true, paramLabel = "HOST", description = "its name or address for SSH")
    String host = "";

    @Option(
            names = "--address",
            paramLabel = "ADDRESS",
            description = "its address on the LAN, when the host is a name")
    String address = "";

    @Option(names = "--role", paramLabel = "ROLE", description = "server or agent")
    String role = "";

    /** Where it is another way than the plan's. */
    @Mixin
    SshOptions login = new SshOptions();

    /** A plan with it; one that has it just so stays as it is. */
    PlanFiles.Read in(PlanFiles.Read plan) {
        ClusterDraft.Node node = new ClusterDraft.Node(name, host, address, role, "", login.ssh());
        return plan.draft().nodes().contains(node)
                ? plan
                : new PlanFiles.Read(
                        plan.draft()
                                .withNodes(Stream.concat(plan.draft().nodes().stream(), Stream.of(node))
                                        .toList()),
                        plan.problems());
    }

    /**
     * Writes it into the plan file: now that nothing is in its way, because a plan with a node that cannot join is a
     * trap. Where the run then changes nothing, it is taken out again.
     */
    KeptPlan write(Workbench bench, Terminal terminal, Path file) throws ProblemException {
        PlanFiles.Read plan = bench.planFiles().read(file);
        ClusterDraft before = plan.draft();
        ClusterDraft grown = in(plan).draft();
        if (grown.equals(before)) {
            return new KeptPlan(bench.clusters(), grown);
        }
        boolean whole = bench.planFiles().writeNodes(file, grown.nodes());
        terminal.say(whole ? "cli.add.written" : "cli.add.rewritten", Map.of("node", name, "file", file.toString()));
        return new KeptPlan(bench.clusters(), grown, Optional.of(before), () -> {
            bench.planFiles().writeNodes(file, before.nodes());
            terminal.say("cli.add.undone", Map.of("node", name, "file", file.toString()));
        });
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.ClusterStore;
import dev.hearth.port.PlanFileStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that describe a new node. Omitted values have the same defaults as in a plan file. */
final class NewNodeOptions {
    @Option(
            names = "--name",
            required = true,
            paramLabel = "NAME",
            description = "The Kubernetes name of the new node.")
    String name = "";

    @Option(
            names = "--host",
            required = true,
            paramLabel = "HOST",
            description = "The host name or IP address to connect to over SSH.")
    String host = "";

    @Option(
            names = "--address",
            paramLabel = "ADDRESS",
            description = "The node's IP address on the LAN, if --host is a name.")
    String address = "";

    @Option(names = "--role", paramLabel = "ROLE", description = "server (control plane) or agent (worker).")
    String role = "";

    /** SSH settings that override those of the plan. */
    @Mixin
    SshOptions sshOptions = new SshOptions();

    /** Returns the plan with this node added, or unchanged if it already has an identical node. */
    PlanFileStore.ReadResult addTo(PlanFileStore.ReadResult plan, PlanFileStore files) {
        ClusterDraft.Node entered = new ClusterDraft.Node(name, host, address, role, "", sshOptions.toDraft());
        ClusterDraft.Node node = files.applySshAliases(plan.draft().withNodes(List.of(entered)))
                .nodes()
                .getFirst();
        return plan.draft().nodes().contains(node)
                ? plan
                : new PlanFileStore.ReadResult(
                        plan.draft()
                                .withNodes(Stream.concat(plan.draft().nodes().stream(), Stream.of(node))
                                        .toList()),
                        plan.problems());
    }

    /**
     * Writes the node to the plan file. Call this only after all checks have passed, because a node that cannot join
     * would break later runs. The node is removed again if the run changes nothing.
     */
    SavePlanOnRunStart writeToPlanFile(PlanFileStore files, ClusterStore clusters, Terminal terminal, Path file)
            throws ProblemException {
        PlanFileStore.ReadResult plan = files.read(file);
        ClusterDraft before = plan.draft();
        ClusterDraft expanded = addTo(plan, files).draft();
        if (expanded.equals(before)) {
            return new SavePlanOnRunStart(clusters, expanded);
        }
        boolean editedInPlace = files.writeNodes(file, expanded.nodes());
        terminal.printMessage(
                editedInPlace ? "cli.add.written" : "cli.add.rewritten", Map.of("node", name, "file", file));
        return new SavePlanOnRunStart(clusters, expanded, Optional.of(before), () -> {
            files.writeNodes(file, before.nodes());
            terminal.printMessage("cli.add.undone", Map.of("node", name, "file", file));
        });
    }
}

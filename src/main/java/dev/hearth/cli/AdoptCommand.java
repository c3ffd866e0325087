// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.adapter.storage.SecretsFile;
import dev.hearth.domain.cluster.AdoptionResult;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.ValidationResult;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.ui.Workbench;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hearth adopt}: generates a plan file from an existing cluster. */
final class AdoptCommand {
    @Parameters(index = "0", paramLabel = "FILE", description = "the plan file to write; it must not be there yet")
    @Nullable
    Path file;

    @Option(names = "--name", required = true, paramLabel = "NAME", description = "what to call the cluster")
    String name = "";

    @ArgGroup(multiplicity = "1")
    ServerSource serverSource = new ServerSource();

    /** The options that identify the server through which the cluster is inspected. */
    static final class ServerSource {
        @Option(names = "--host", required = true, paramLabel = "HOST", description = "address of one of its servers")
        @Nullable
        String host;

        @Option(
                names = "--kubeconfig",
                required = true,
                paramLabel = "FILE",
                description =
                        "names its servers; the first that is ready is asked over SSH. A program that it names is never run.")
        @Nullable
        Path kubeconfig;

        String resolveHost(Workbench workbench) throws ProblemException, InterruptedException {
            return host != null
                    ? host
                    : workbench
                            .operations()
                            .servers(Objects.requireNonNull(kubeconfig))
                            .getFirst()
                            .host();
        }
    }

    @Mixin
    SshOptions sshOptions = new SshOptions();

    @Option(names = "--secrets", paramLabel = "FILE", description = PlanOptions.SECRETS_HELP)
    @Nullable
    Path secrets;

    @Mixin
    HostKeyOptions hostKeyOptions = new HostKeyOptions();

    /**
     * Runs the command.
     *
     * @return {@link ExitCodes#CHANGES} if the user must complete the generated plan
     */
    int execute(Workbench workbench, Terminal terminal) throws ProblemException, InterruptedException {
        Path target = Objects.requireNonNull(file);
        if (Files.exists(target)) {
            throw Problem.blocking(ProblemCode.FILE_EXISTS, Map.of("path", target.toString()))
                    .asException();
        }
        ClusterDraft initialDraft = ClusterDraft.empty()
                .withName(name)
                .withSsh(sshOptions.toDraft())
                .withNodes(List.of(new ClusterDraft.Node(
                        "server", serverSource.resolveHost(workbench), "", "", "", ClusterDraft.Ssh.empty())));
        NodeSpec server = ClusterDraftValidator.parseEntryNode(initialDraft);
        if (secrets != null) {
            CliSecrets.load(workbench.secrets(), List.of(server), SecretsFile.read(secrets));
        }
        SecretPrompter.create(workbench, terminal).promptForNodes(List.of(server));
        if (!new HostKeyTrust(workbench.hosts(), terminal, hostKeyOptions, System.console()).trust(server)) {
            return ExitCodes.FAILED;
        }
        AdoptionResult adoption = workbench.operations().adopt(initialDraft);
        workbench.planFiles().write(adoption.draft(), target);
        terminal.printMessage(
                adoption.isCreatedByHearth() ? "cli.adopt.own" : "cli.adopt.written",
                Map.of(
                        "file",
                        target.toString(),
                        "nodes",
                        String.join(
                                ", ",
                                adoption.draft().nodes().stream()
                                        .map(ClusterDraft.Node::name)
                                        .toList())));
        terminal.printMessage("cli.adopt.stays", Map.of());
        adoption.unmanaged().forEach(fact -> terminal.printLine("  " + fact));
        adoption.problems().forEach(terminal::printProblem);
        ValidationResult validation = workbench.check(adoption.draft());
        validation.problems().forEach(terminal::printProblem);
        return validation.spec() == null ? ExitCodes.CHANGES : ExitCodes.OK;
    }
}

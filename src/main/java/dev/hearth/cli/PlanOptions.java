// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.adapter.storage.SecretsFile;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.ValidationResult;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.PlanFileStore;
import dev.hearth.ui.Workbench;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Options of every command that takes a plan file. */
final class PlanOptions {
    static final String SECRETS_HELP =
            "a file of passwords that only you can read, one in each line: node1/sudo-password: VALUE";

    @Parameters(index = "0", paramLabel = "FILE", description = "the plan file")
    @Nullable
    Path file;

    @Option(names = "--secrets", paramLabel = "FILE", description = SECRETS_HELP)
    @Nullable
    Path secrets;

    @Option(names = "--json", description = "events as JSON lines")
    boolean json;

    @Mixin
    HostKeyOptions hostKeyOptions = new HostKeyOptions();

    Path file() {
        return Objects.requireNonNull(file);
    }

    /** The secrets that a command needs. */
    enum RequiredSecrets {
        /** The credentials of the nodes. */
        NODES,
        /** The credentials of the nodes and the passphrase of the recovery kit. */
        RECOVERY_KIT,
        /** All secrets that the plan refers to, for a read-only command. */
        DRY_RUN,
        /** All secrets that the plan refers to. */
        PLATFORM;

        /** Returns whether the command accesses the Git repository. */
        boolean needsRepository() {
            return this == DRY_RUN || this == PLATFORM;
        }
    }

    /**
     * Reads and validates the plan, prints its problems and loads the secrets. Returns empty if the plan is invalid.
     */
    Optional<ClusterSpec> read(Workbench workbench, Terminal terminal, RequiredSecrets required)
            throws ProblemException, InterruptedException {
        return read(workbench.planFiles().read(file()), workbench, terminal, required);
    }

    /** Validates a plan that differs from the file, prints its problems and loads the secrets. */
    Optional<ClusterSpec> read(
            PlanFileStore.ReadResult planFile, Workbench workbench, Terminal terminal, RequiredSecrets required)
            throws ProblemException, InterruptedException {
        Optional<ClusterSpec> validSpec = validateAndLoadSecrets(planFile, workbench, terminal);
        if (validSpec.isEmpty()) {
            return validSpec;
        }
        SecretPrompter prompter = SecretPrompter.create(workbench, terminal);
        prompter.promptForNodes(validSpec.get().nodes());
        PlatformSpec platform = validSpec.get().platform();
        if (platform != null && required != RequiredSecrets.NODES) {
            platform.recovery().findPendingAction().ifPresent(terminal::printProblem);
            prompter.promptForRecoveryKit(
                    platform.recovery(),
                    required == RequiredSecrets.PLATFORM
                            && !workbench
                                    .recoveryKits()
                                    .exists(Path.of(platform.recovery().file())));
        }
        if (platform != null && required.needsRepository()) {
            String name = validSpec.get().name();
            prompter.promptForPlatform(
                    platform,
                    workbench.clusters().list().stream()
                            .anyMatch(saved ->
                                    saved.name().equals(name) && saved.builtAt().isPresent()));
        }
        return validSpec;
    }

    /** Like {@link #read}, but does not prompt for passwords. For commands that contact no node. */
    Optional<ClusterSpec> readWithoutPrompting(Workbench workbench, Terminal terminal)
            throws ProblemException, InterruptedException {
        return validateAndLoadSecrets(workbench.planFiles().read(file()), workbench, terminal);
    }

    private Optional<ClusterSpec> validateAndLoadSecrets(
            PlanFileStore.ReadResult planFile, Workbench workbench, Terminal terminal)
            throws ProblemException, InterruptedException {
        Optional<ClusterSpec> validSpec = validate(planFile, workbench, terminal);
        if (validSpec.isPresent()) {
            if (secrets != null) {
                CliSecrets.load(workbench.secrets(), validSpec.get().nodes(), SecretsFile.read(secrets));
            }
            CliSecrets.loadFromKeychain(workbench, planFile.draft(), terminal);
        }
        return validSpec;
    }

    /** Validates a plan and prints its problems. Returns empty if the plan is invalid. */
    static Optional<ClusterSpec> validate(PlanFileStore.ReadResult planFile, Workbench workbench, Terminal terminal) {
        planFile.problems().forEach(terminal::printProblem);
        ValidationResult validation = workbench.check(planFile.draft());
        validation.problems().forEach(terminal::printProblem);
        return Optional.ofNullable(validation.spec())
                .filter(spec -> planFile.problems().stream().noneMatch(Problem::isBlocking));
    }
}

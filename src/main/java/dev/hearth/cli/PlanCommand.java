// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.application.BuildCluster;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.WellKnownStepIds;
import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.i18n.AcmeRateLimitText;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code hearth plan}: shows the changes that {@code apply} would make. */
@Command(
        name = "plan",
        mixinStandardHelpOptions = true,
        description = "Show the changes that apply would make (dry run). Exit code 0: no changes, 2: changes pending.")
final class PlanCommand extends Subcommand {
    @Mixin
    PlanOptions input = new PlanOptions();

    /** Performs a dry run and prints what a real run would request from the ACME server. */
    int run(PlanLoader plans, PlanRunner runner, Terminal terminal, BuildCluster buildCluster)
            throws ProblemException, InterruptedException, CommandAbortedException {
        ClusterSpec spec = plans.load(input, PlanLoader.RequiredSecrets.DRY_RUN);
        AtomicReference<Optional<LocalizableMessage>> certificate = new AtomicReference<>(Optional.empty());
        PlanRunner.Result result = runner.dryRun(buildCluster.plan(spec), entry -> {
            if (entry.event() instanceof RunEvent.StepSatisfied satisfied
                    && satisfied.step().value().equals(WellKnownStepIds.CERTIFICATE)) {
                certificate.set(Optional.of(satisfied.evidence().message()));
            }
        });
        if (!terminal.isJson() && spec.platform() != null) {
            terminal.printMessage(
                    "cli.budget",
                    Map.of("budget", AcmeRateLimitText.of(spec.platform(), certificate.get(), terminal.texts())));
        }

        return result.exitCode();
    }
}

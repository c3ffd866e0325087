// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.application.UpgradeCluster;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.i18n.HealthText;
import java.util.Map;
import java.util.SortedMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code hearth upgrade}: upgrades k3s. */
@Command(
        name = "upgrade",
        mixinStandardHelpOptions = true,
        description =
                "Upgrade k3s to the planned patch release. Takes an etcd snapshot, then upgrades one node at a time.")
final class UpgradeCommand extends Subcommand {
    @Mixin
    PlanOptions input = new PlanOptions();

    @Mixin
    ChangeOptions changes = new ChangeOptions();

    @Option(names = Subcommand.DRY_RUN, description = Subcommand.DRY_RUN_HELP)
    boolean dryRun;

    int run(PlanLoader plans, PlanRunner runner, Terminal terminal, UpgradeCluster upgrade)
            throws ProblemException, InterruptedException, CommandAbortedException {
        ClusterSpec spec = plans.load(input, PlanLoader.RequiredSecrets.NODES);
        runner.configure(changes, spec);
        PreparedPlan prepared = upgrade.plan(spec);
        int exitCode = runner.runMaintenance(prepared, dryRun);
        SortedMap<String, String> components = prepared.upgrade().newerComponents();
        if (exitCode == ExitCodes.OK && !dryRun && !components.isEmpty()) {
            terminal.printMessage(
                    "cli.upgrade.components", Map.of("versions", HealthText.versions(components, terminal.texts())));
        }
        return exitCode;
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.PlanFileStore;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hearth practice}: builds a cluster on the simulated homelab. */
@Command(name = "practice", description = "Build a cluster on a simulated homelab. No real machines are needed.")
final class PracticeCommand extends Subcommand {
    @Option(names = "--headless", description = "Run in the terminal instead of opening the window.")
    boolean headless;

    @Option(names = Terminal.JSON_OPTION, description = PlanOptions.JSON_HELP)
    boolean json;

    @Option(names = Terminal.VERBOSE_OPTION, description = PlanOptions.VERBOSE_HELP)
    boolean verbose;

    @Override
    public Integer call() {
        return headless ? super.call() : root().openWindow(new WindowRequest.Practice());
    }

    int run(PlanLoader plans, PlanApplier applier, ClusterDraft draft)
            throws ProblemException, InterruptedException, CommandAbortedException {
        ClusterSpec spec = plans.validate(new PlanFileStore.ReadResult(draft, List.of()));
        plans.requireTrusted(plans.hostKeys(HostKeyOptions.acceptingNew()).trustAll(spec, true));
        return applier.apply(spec);
    }
}

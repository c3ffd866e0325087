// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.application.SetUpDns;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.ProblemException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hearth dns}: checks the cluster's host names, and optionally creates their wildcard record. */
@Command(
        name = "dns",
        description =
                "Check that the cluster's host names resolve on this computer. Exit code 0: they do, 1: they do not.")
final class DnsCommand extends Subcommand {
    static final String CREATE_HELP =
            "Create an A record for *.DOMAIN with the ingress IP at the DNS provider. An existing record is never changed.";

    @Parameters(index = "0", paramLabel = "FILE", description = "The plan file.")
    @Nullable
    Path plan;

    @Option(names = "--secrets", paramLabel = "FILE", description = PlanOptions.SECRETS_HELP)
    @Nullable
    Path secrets;

    @Option(names = Terminal.JSON_OPTION, description = PlanOptions.JSON_HELP)
    boolean json;

    @Option(names = "--create-record", description = CREATE_HELP)
    boolean createRecord;

    int run(PlanLoader plans, Terminal terminal, SetUpDns dns)
            throws ProblemException, InterruptedException, CommandAbortedException {
        // PlanOptions is not a mixin here, because the command contacts no node and runs no steps.
        PlanOptions input = new PlanOptions();
        input.file = plan;
        input.secrets = secrets;
        ClusterSpec spec = plans.loadWithoutPrompting(input, plans.files().read(input.file()));
        if (spec.platform() == null) {
            terminal.printMessage("cli.dns.no-ingress");
            return ExitCodes.USAGE;
        }
        return new DnsSetup(dns, plans.prompter(), terminal).run(spec, createRecord) ? ExitCodes.OK : ExitCodes.FAILED;
    }
}

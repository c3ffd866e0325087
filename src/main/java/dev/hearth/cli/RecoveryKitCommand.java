// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code hearth kit}: the commands for recovery kits. */
@Command(
        name = "kit",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        description = "Asks something of a recovery kit.")
final class RecoveryKitCommand {
    @ParentCommand
    @Nullable
    HearthCommand hearth;

    @Command(
            name = "check",
            mixinStandardHelpOptions = true,
            exitCodeOnExecutionException = ExitCodes.FINDINGS,
            description =
                    "Whether a kit would bring the cluster back. Exit code 0: yes, 1: no, 2: not all of it, 3: it could not be asked.")
    int check(
            @Parameters(index = "0", paramLabel = "KIT", description = "the kit, wherever its copy is") Path kit,
            @Parameters(index = "1", paramLabel = "FILE", description = "the plan file") Path plan,
            @Option(names = "--secrets", paramLabel = "FILE", description = PlanOptions.SECRETS_HELP) @Nullable
                    Path secrets,
            @Option(names = "--json", description = "events as JSON lines") boolean json,
            @Mixin HostKeyOptions hostKeyOptions) {
        PlanOptions input = new PlanOptions();
        input.file = plan;
        input.secrets = secrets;
        input.json = json;
        input.hostKeyOptions = hostKeyOptions;
        return Objects.requireNonNull(hearth).checkRecoveryKit(input, kit);
    }
}

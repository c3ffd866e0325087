// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.application.ExportScript;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.support.UserFileWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hearth export}: writes a plan as a shell script. It contacts no node and needs no secrets. */
@Command(
        name = "export",
        description =
                "Export the plan of a new cluster as a shell script that builds it without Hearth. Changes no nodes.")
final class ExportCommand extends Subcommand {
    @Parameters(index = "0", paramLabel = "FILE", description = "The plan file.")
    @Nullable
    Path plan;

    @Option(
            names = "--to",
            paramLabel = "SCRIPT",
            description = "The script file to write. It must not exist yet. Default: standard output.")
    @Nullable
    Path target;

    int run(PlanLoader plans, Terminal terminal, ExportScript exportScript)
            throws ProblemException, InterruptedException, CommandAbortedException {
        if (target != null && Files.exists(target)) {
            throw Problem.blocking(ProblemCode.FILE_EXISTS)
                    .withArg("path", target)
                    .asException();
        }
        String script = exportScript.render(plans.validate(plans.files().read(Objects.requireNonNull(plan))));
        if (target == null) {
            terminal.printLine(script.stripTrailing());
        } else {
            UserFileWriter.writeExecutable(target, script);
            terminal.printMessage("cli.export.written", Map.of("file", target));
        }
        return ExitCodes.OK;
    }
}

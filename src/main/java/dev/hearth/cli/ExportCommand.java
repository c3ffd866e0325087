// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.support.UserFileWriter;
import dev.hearth.ui.Workbench;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hearth export}: writes a plan as a shell script. It contacts no node and needs no secrets. */
final class ExportCommand {
    @Parameters(index = "0", paramLabel = "FILE", description = "the plan file")
    @Nullable
    Path plan;

    @Option(
            names = "--to",
            paramLabel = "SCRIPT",
            description = "the script to write; it must not be there yet. Without it the script is printed")
    @Nullable
    Path target;

    int execute(Workbench workbench, Terminal terminal) throws ProblemException, InterruptedException {
        if (target != null && Files.exists(target)) {
            throw Problem.blocking(ProblemCode.FILE_EXISTS, Map.of("path", target.toString()))
                    .asException();
        }
        Optional<ClusterSpec> spec =
                PlanOptions.validate(workbench.planFiles().read(Objects.requireNonNull(plan)), workbench, terminal);
        if (spec.isEmpty()) {
            return ExitCodes.USAGE;
        }
        String script = workbench.operations().exportScript(spec.get());
        if (target == null) {
            terminal.printLine(script.stripTrailing());
        } else {
            UserFileWriter.writeExecutable(target, script);
            terminal.printMessage("cli.export.written", Map.of("file", target.toString()));
        }
        return ExitCodes.OK;
    }
}

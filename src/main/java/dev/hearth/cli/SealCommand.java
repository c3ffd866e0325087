// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.application.SealSecret;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.support.UserFileWriter;
import java.io.Console;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hearth seal}: turns a Secret into a SealedSecret. Standard output carries nothing but the YAML. */
@Command(
        name = "seal",
        description =
                "Encrypt a Secret manifest as a SealedSecret that is safe to commit, like kubeseal. Changes nothing in the cluster.")
final class SealCommand extends Subcommand {
    @Parameters(index = "0", paramLabel = "FILE", description = "The plan file.")
    @Nullable
    Path plan;

    @Option(
            names = {"-f", "--secret-file"},
            paramLabel = "SECRET",
            description = "The Secret manifest, in YAML or JSON. Default: standard input.")
    @Nullable
    Path source;

    @Option(
            names = "--scope",
            converter = ScopeConverter.class,
            paramLabel = "SCOPE",
            description =
                    "Where it can be decrypted: strict (under this name in this namespace), namespace-wide or cluster-wide. Default: the Secret's scope annotation, or strict.")
    SealSecret.@Nullable Scope scope;

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description = "The namespace, if the manifest has none. Default: default.")
    @Nullable
    String namespace;

    @Option(
            names = "--to",
            paramLabel = "SEALED",
            description = "The file to write. It must not exist yet. Default: standard output.")
    @Nullable
    Path target;

    int run(PlanLoader plans, Terminal terminal, SealSecret sealSecret)
            throws ProblemException, InterruptedException, CommandAbortedException {
        if (target != null && Files.exists(target)) {
            throw Problem.blocking(ProblemCode.FILE_EXISTS)
                    .withArg("path", target)
                    .asException();
        }
        ClusterSpec spec = plans.validate(plans.files().read(Objects.requireNonNull(plan)));
        String sealed =
                sealSecret.seal(spec, readInput(terminal), Optional.ofNullable(scope), Optional.ofNullable(namespace));
        if (target == null) {
            terminal.printLine(sealed.stripTrailing());
        } else {
            UserFileWriter.writeText(target, sealed);
            terminal.printMessage("cli.seal.written", Map.of("file", target));
        }
        return ExitCodes.OK;
    }

    private Secret readInput(Terminal terminal) throws ProblemException {
        if (source != null && !source.toString().equals("-")) {
            return SealSecret.read(source);
        }
        if (Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent()) {
            terminal.printMessage("cli.seal.waiting");
        }
        return SealSecret.read(System.in, "stdin");
    }

    /** Accepts kubeseal's names for the scopes. */
    static final class ScopeConverter implements CommandLine.ITypeConverter<SealSecret.Scope> {
        @Override
        public SealSecret.Scope convert(String text) {
            return Stream.of(SealSecret.Scope.values())
                    .filter(candidate -> candidate.id().equals(text))
                    .findFirst()
                    .orElseThrow(() -> new CommandLine.TypeConversionException(
                            "must be one of: strict, namespace-wide, cluster-wide"));
        }
    }
}

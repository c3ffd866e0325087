// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app.cli;

import dev.hearth.adapter.store.SecretsFile;
import dev.hearth.domain.cluster.Checked;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.PlanFiles;
import dev.hearth.ui.Workbench;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What every command on a plan file takes. */
final class PlanInput {
    static final String SECRETS =
            "a file of passwords that only you can read, one in each line: node1/sudo-password: VALUE";

    @Parameters(index = "0", paramLabel = "FILE", description = "the plan file")
    @Nullable
    Path file;

    @Option(names = "--secrets", paramLabel = "FILE", description = SECRETS)
    @Nullable
    Path secrets;

    @Option(names = "--json", description = "events as JSON lines")
    boolean json;

    @Mixin
    KeyOptions keys = new KeyOptions();

    Path file() {
        return Objects.requireNonNull(file);
    }

    /** Which secrets a command needs. */
    enum Needs {
        /** What opens the machines. */
        NODES,
        /** The passphrase of the recovery kit, too. */
        KIT,
        /** All that the plan speaks of, by a command that only looks. */
        LOOK,
        /** All that the plan speaks of. */
        PLATFORM;

        /** Whether it speaks to the repository. */
        boolean repository() {
            return this == LOOK || this == PLATFORM;
        }
    }

    /** Reads and checks the plan, tells every problem, and fills the secrets. Empty when the plan cannot be used. */
    Optional<ClusterSpec> read(Workbench bench, Terminal terminal, Needs needs)
            throws ProblemException, InterruptedException {
        return read(bench.planFiles().read(file()), bench, terminal, needs);
    }

    /** As above, of a plan that is not quite what the file says. */
    Optional<ClusterSpec> read(PlanFiles.Read read, Workbench bench, Terminal terminal, Needs needs)
            throws ProblemException, InterruptedException {
        Optional<ClusterSpec> sound = given(read, bench, terminal);
        if (sound.isEmpty()) {
            return sound;
        }
        AskedSecrets asked = AskedSecrets.at(bench, terminal);
        asked.nodes(sound.get().nodes());
        PlatformSpec platform = sound.get().platform();
        if (platform != null && needs != Needs.NODES) {
            platform.recovery().open().ifPresent(terminal::problem);
            asked.kit(
                    platform.recovery(),
                    needs == Needs.PLATFORM
                            && !bench.kits().exists(Path.of(platform.recovery().file())));
        }
        if (platform != null && needs.repository()) {
            String name = sound.get().name();
            asked.platform(
                    platform,
                    bench.clusters().list().stream()
                            .anyMatch(saved ->
                                    saved.name().equals(name) && saved.builtAt().isPresent()));
        }
        return sound;
    }

    /** As {@link #read}, for what needs no machine: nobody is asked for passwords. */
    Optional<ClusterSpec> alone(Workbench bench, Terminal terminal) throws ProblemException, InterruptedException {
        return given(bench.planFiles().read(file()), bench, terminal);
    }

    private Optional<ClusterSpec> given(PlanFiles.Read read, Workbench bench, Terminal terminal)
            throws ProblemException, InterruptedException {
        Optional<ClusterSpec> sound = sound(read, bench, terminal);
        if (sound.isPresent()) {
            if (secrets != null) {
                GivenSecrets.fill(bench.secrets(), sound.get().nodes(), SecretsFile.read(secrets));
            }
            GivenSecrets.recall(bench, read.draft(), terminal);
        }
        return sound;
    }

    /** Tells every problem. Empty when the plan cannot be used. */
    static Optional<ClusterSpec> sound(PlanFiles.Read read, Workbench bench, Terminal terminal) {
        read.problems().forEach(terminal::problem);
        Checked checked = bench.check(read.draft());
        checked.problems().forEach(terminal::problem);
        return Optional.ofNullable(checked.spec())
                .filter(spec -> read.problems().stream().noneMatch(Problem::blocks));
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import dev.hearth.application.Adapters;
import dev.hearth.cli.ExitCodes;
import dev.hearth.cli.HearthCommand;
import dev.hearth.support.AtomicFile;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * The CLI part of the self-check. Runs two commands on simulated homelabs: one builds a cluster, and one queries the
 * status where no cluster exists.
 */
record CliSelfCheck(Supplier<? extends Adapters> adaptersFactory) {
    String check() throws Exception {
        run(ExitCodes.OK, "practice", "--headless");
        Path plan = Files.createTempFile("hearth", ".yaml");
        Path secrets = Files.createTempFile("hearth", ".yaml");
        try (Adapters adapters = adaptersFactory.get()) {
            adapters.planFiles().write(adapters.initialDraft(), plan);
            AtomicFile.restrictToOwner(secrets);
            Files.writeString(secrets, "ssh-password: practice\nsudo-password: practice\n");
            run(ExitCodes.BROKEN, "status", plan.toString(), "--secrets", secrets.toString());
        } finally {
            Files.delete(plan);
            Files.delete(secrets);
        }
        return "2 commands";
    }

    private void run(int expectedExitCode, String... args) {
        StringWriter output = new StringWriter();
        PrintWriter out = new PrintWriter(output, true);
        int exitCode = new HearthCommand(
                        adaptersFactory, adaptersFactory, new JacksonJsonFormat(), opening -> ExitCodes.OK)
                .createCommandLine(args)
                .setOut(out)
                .setErr(out)
                .execute(args);
        if (exitCode != expectedExitCode) {
            throw new IllegalStateException(args[0] + " exited with " + exitCode + ": " + output);
        }
    }
}

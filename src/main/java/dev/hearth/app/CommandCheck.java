// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import dev.hearth.app.cli.ExitCodes;
import dev.hearth.app.cli.HearthCommand;
import dev.hearth.ui.Workbench;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

/** Commands as somebody types them, on practice homelabs: one that builds a cluster, and a look where none is. */
record CommandCheck(Supplier<? extends Workbench> practice) {
    String check() throws Exception {
        run(ExitCodes.OK, "practice", "--headless");
        // Made readable by this user alone, as a file of secrets has to be.
        Path plan = Files.createTempFile("hearth", ".yaml");
        Path secrets = Files.createTempFile("hearth", ".yaml");
        try (Workbench bench = practice.get()) {
            bench.planFiles().write(bench.firstDraft(), plan);
            Files.writeString(secrets, "ssh-password: practice\nsudo-password: practice\n");
            run(ExitCodes.BROKEN, "status", plan.toString(), "--secrets", secrets.toString());
        } finally {
            Files.delete(plan);
            Files.delete(secrets);
        }
        return "2 commands";
    }

    private void run(int expected, String... words) {
        StringWriter said = new StringWriter();
        PrintWriter out = new PrintWriter(said, true);
        int code = new HearthCommand(practice, practice, opening -> ExitCodes.OK)
                .line(words)
                .setOut(out)
                .setErr(out)
                .execute(words);
        if (code != expected) {
            throw new IllegalStateException(words[0] + " ended with " + code + ": " + said);
        }
    }
}

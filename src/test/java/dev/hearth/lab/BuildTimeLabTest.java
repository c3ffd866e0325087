// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Benchmarks a build of all components on three servers against a baseline in the same run. Every build starts with
 * empty nodes and an empty download cache, and must produce a working cluster. The times are printed, not asserted.
 */
@Tag("lab")
@ExtendWith(SaveNodeLogs.class)
class BuildTimeLabTest {
    private static final int SERVERS = 3;

    @TempDir
    Path directory;

    @BeforeEach
    void requireOfflineLab() {
        Lab.requireOffline("the ACME server and the manual installation");
    }

    @Test
    void comparesAcmeBuildWithOldestRelease() throws IOException {
        HearthCli oldest =
                FullPlatformFixture.prepare(folder("oldest"), SERVERS).atCommit(HearthCli.OLDEST_RELEASE);
        CommandResult baseline = oldest.run("apply").assertSuccess();
        baseline.report("ACME and GitOps, oldest release");

        HearthCli current = FullPlatformFixture.prepare(folder("current"), SERVERS);
        report("ACME and GitOps", current.run("apply").assertSuccess(), baseline.seconds());
        FullPlatformFixture.assertWorking(current);
    }

    @Test
    void comparesPrivateCaBuildWithManualInstall() throws IOException {
        Lab.resetNodes(SERVERS);
        double baseline = ManualK3sInstall.installAllComponents(SERVERS);
        Lab.report("manual installation", baseline);

        for (String order : new String[] {"keep", "overlap"}) {
            HearthCli hearth = FullPlatformFixture.prepare(folder(order), SERVERS);
            FullPlatformFixture.writePrivateCaPlan(hearth, SERVERS);
            hearth.plan().setAdvanced("order", order);
            report("private CA, order: " + order, hearth.run("apply").assertSuccess(), baseline);
            hearth.run("status").assertHealthy();
        }
    }

    private Path folder(String name) throws IOException {
        return Files.createDirectory(directory.resolve(name));
    }

    private static void report(String description, CommandResult build, double baselineSeconds) {
        build.report(description);
        System.out.printf(
                Locale.ROOT, "lab: %s: %.2f of the baseline%n", description, build.seconds() / baselineSeconds);
    }
}

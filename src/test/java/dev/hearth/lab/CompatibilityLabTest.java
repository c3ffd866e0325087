// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the current code can take over the cluster, local files and Git repository that the oldest supported
 * version of Hearth created.
 */
@Tag("lab")
@ExtendWith(SaveNodeLogs.class)
class CompatibilityLabTest {
    private static final String OLDEST_SUPPORTED_COMMIT = "df0b651f7bb1b6c9a632f8d68dca7be28e11d5e0";

    @Test
    void clusterBuiltByOldestVersionIsHealthyAndNeedsNoChanges(@TempDir Path directory) throws IOException {
        Lab.requireOffline("its Git host");
        HearthCli current = FullPlatformFixture.prepare(directory, 3);
        HearthCli oldest = current.atCommit(OLDEST_SUPPORTED_COMMIT);
        oldest.run("apply").assertSuccess().report("build with the oldest version");
        FullPlatformFixture.assertWorking(oldest);
        oldest.kubectl().awaitPodsReady();
        String gitHead = SimulatedInternet.gitHead();

        current.run("status").assertHealthy();
        current.run("apply").assertNoChanges().report("apply with the current version");
        current.run("status", "--steps").assertHealthy();

        assertEquals(gitHead, SimulatedInternet.gitHead(), "no commit may be pushed to the repository");
        FullPlatformFixture.assertWorking(current);
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.WellKnownStepIds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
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

    @Test
    void clusterBuiltByOldestVersionIsHealthyAndGetsOnlyIntendedChanges(@TempDir Path directory) throws IOException {
        Lab.requireOffline("its Git host");
        HearthCli current = FullPlatformFixture.prepare(directory, 3);
        HearthCli oldest = current.atCommit(HearthCli.OLDEST_RELEASE);
        oldest.run("apply").assertSuccess().report("build with the oldest version");
        FullPlatformFixture.assertWorking(oldest);
        oldest.kubectl().awaitPodsReady();

        current.run("status").assertHealthy();
        CommandResult update = current.run("apply").assertSuccess();
        update.report("apply with the current version");
        Set<String> changed = new HashSet<>(update.changedSteps());
        // Whether a replica has to move depends on the scheduler.
        changed.removeAll(Set.of("cluster/spread-coredns", "cluster/spread-traefik"));
        // Traefik gets a longer read timeout, and the routes of Traefik and Argo CD get SAMEORIGIN.
        assertEquals(
                Set.of("cluster/scale-coredns", "cluster/traefik", "cluster/routes", WellKnownStepIds.ARGO_CD_UI),
                changed,
                update.output());
        assertEquals(
                "",
                current.kubectl().run("-n", "traefik", "get", "middleware", "dashboard-login", "--ignore-not-found"),
                "an existing dashboard gets no login unless the user opts in");
        current.kubectl().awaitApplicationsSynced();
        String gitHead = SimulatedInternet.gitHead();

        current.run("apply").assertNoChanges();
        current.run("status", "--steps").assertHealthy();

        assertEquals(gitHead, SimulatedInternet.gitHead(), "a second apply may push no commit");
        FullPlatformFixture.assertWorking(current);
    }
}

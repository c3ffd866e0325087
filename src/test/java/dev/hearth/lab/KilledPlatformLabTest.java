// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills Hearth at random moments while it builds every component on one server. {@code -Dhearth.seed=N} repeats the
 * same delays.
 */
@Tag("lab")
@ExtendWith(SaveNodeLogs.class)
class KilledPlatformLabTest {
    private static final long SEED = Long.getLong("hearth.seed", System.nanoTime());
    private static final int KILLS = 20;
    /**
     * The longest delay between a run's first change and the kill; the mean delay is a quarter of it. With half this
     * value, all kills would happen before Traefik and Argo CD are installed.
     */
    private static final int MAX_DELAY_MILLIS = 30_000;

    private final Random random = new Random(SEED);

    @TempDir
    private Path directory;

    /**
     * If a build finishes before Hearth has been killed the planned number of times, another build starts on empty
     * nodes.
     */
    @Test
    void interruptedBuildProducesSameObjectsAsUninterruptedBuild() throws Exception {
        System.out.println("lab: -Dhearth.seed=" + SEED);
        HearthCli uninterrupted = prepare("uninterrupted");
        uninterrupted.run("apply").assertSuccess();
        String expected = ClusterObjectDump.of(uninterrupted.kubectl());
        int kills = 0;
        while (kills < KILLS) {
            HearthCli interrupted = prepare("after-" + kills);
            while (kills < KILLS && killDuringApply(interrupted)) {
                kills++;
            }
            interrupted.run("apply").assertSuccess();
            interrupted.run("apply").assertNoChanges();
            assertEquals(expected, ClusterObjectDump.of(interrupted.kubectl()));
            System.out.println("lab: " + expected.lines().count() + " objects are identical after " + kills + " kills");
        }
    }

    /**
     * Returns true if the run was killed, or false if it succeeded first. The delay starts at the run's first change,
     * so that every run makes progress.
     */
    private boolean killDuringApply(HearthCli hearth) throws InterruptedException {
        RunningCommand apply = hearth.start("apply");
        apply.awaitStep("");
        if (apply.exitsWithin((long) (random.nextDouble() * random.nextDouble() * MAX_DELAY_MILLIS))) {
            apply.awaitExit().assertSuccess();
            return false;
        }
        apply.kill();
        System.out.println("lab: killed during " + apply.lastStartedStep());
        return true;
    }

    private HearthCli prepare(String name) throws IOException {
        return FullPlatformFixture.prepare(Files.createDirectory(directory.resolve(name)), 1);
    }
}

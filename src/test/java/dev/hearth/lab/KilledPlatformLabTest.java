// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * The whole platform by a Hearth that is killed again and again: what stands in the end is what one makes that nobody
 * disturbs. {@code -Dhearth.seed=N} for the same moments again.
 */
@Tag("lab")
@ExtendWith(KeepNodeLogs.class)
class KilledPlatformLabTest {
    private static final long SEED = Long.getLong("hearth.seed", System.nanoTime());
    private static final int KILLS = 30;
    /**
     * From its first act on, in milliseconds; a fourth of it on average. With half of it, the kills are used up before
     * Traefik and Argo CD.
     */
    private static final int LONGEST = 30_000;

    @TempDir
    private Path folder;

    /** Where a platform stands before the last of the kills, another one is begun. */
    @Test
    void aPlatformWhoseHearthWasKilledIsTheSameAsAnother() throws Exception {
        System.out.println("lab: -Dhearth.seed=" + SEED);
        Random random = new Random(SEED);
        HearthAtDesk undisturbed = bare("undisturbed");
        HearthAtDesk.Ended whole = undisturbed.run("apply");
        assertEquals(0, whole.exitCode(), whole.output());
        Map<String, String> objects = Inventory.of(undisturbed.kubeconfig());
        for (int killed = 0; killed < KILLS; ) {
            HearthAtDesk disturbed = bare("after-" + killed);
            while (killed < KILLS && !ends(disturbed, random)) {
                killed++;
            }
            HearthAtDesk.Ended last = disturbed.run("apply");
            assertEquals(0, last.exitCode(), last.output());
            assertEquals(List.of(), disturbed.run("apply").acted());
            assertEquals(
                    String.join("\n", objects.values()),
                    String.join("\n", Inventory.of(disturbed.kubeconfig()).values()));
            System.out.println("lab: killed " + killed + " times so far; the same " + objects.size() + " objects");
        }
    }

    /**
     * Whether it came to its end before it was killed, which has to be a good one; it has done something by then, or
     * there would be no end.
     */
    private boolean ends(HearthAtDesk hearth, Random random) throws Exception {
        Path output = folder.resolve("killed.log");
        Process process = hearth.start("apply", output);
        HearthAtDesk.comesTo("", process, output);
        if (process.waitFor((long) (random.nextDouble() * random.nextDouble() * LONGEST), TimeUnit.MILLISECONDS)) {
            assertEquals(0, process.exitValue(), Files.readString(output));
            return true;
        }
        process.destroyForcibly().waitFor();
        System.out.println("lab: killed in "
                + new HearthAtDesk.Ended(process.exitValue(), Files.readString(output), 0).lastActing());
        return false;
    }

    private HearthAtDesk bare(String name) throws Exception {
        Lab.fresh(3);
        Lab.world("git-reset");
        return WholePlatform.at(Files.createDirectory(folder.resolve(name)));
    }
}

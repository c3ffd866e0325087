// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.engine.run.Event;
import dev.hearth.ui.Workbench;
import java.io.File;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** In a process of its own, which ends while a run goes on. */
@Timeout(60)
class InterruptionTest {
    @Test
    void aRunThatFailsWhileTheProgramEndsIsNoFaultOfHearth() throws Exception {
        Process ends = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        place(Ends.class) + File.pathSeparator + place(Interruption.class),
                        Ends.class.getName())
                .redirectErrorStream(true)
                .start();
        String said = new String(ends.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals("ended", said.strip());
        assertEquals(130, ends.waitFor());
    }

    private static String place(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI())
                .toString();
    }

    /** A step has failed before somebody pressed Ctrl-C: the run has failed, it was not cancelled. */
    static final class Ends implements Workbench.Running {
        private final CountDownLatch cancelled = new CountDownLatch(1);
        private final CountDownLatch told = new CountDownLatch(1);

        @SuppressWarnings("SystemOut")
        public static void main(String[] args) throws Exception {
            Ends run = new Ends();
            try {
                Interruption interruption = new Interruption(run);
                Thread.ofPlatform().daemon().start(() -> System.exit(130));
                run.cancelled.await();
                interruption.over();
                System.out.println("ended");
            } catch (IllegalStateException e) {
                System.out.println(e);
            } finally {
                run.told.countDown();
            }
        }

        @Override
        public void cancel(Event.Cancel how) {
            cancelled.countDown();
        }

        @Override
        public Event.Outcome await() throws InterruptedException {
            told.await();
            return Event.Outcome.FAILED;
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.application.run.ActiveRun;
import dev.hearth.engine.state.RunEvent;
import java.io.File;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Uses a separate process that shuts down during a run. */
@Timeout(60)
class CancelOnShutdownTest {
    @Test
    void doesNotThrowWhenRunFailsDuringShutdown() throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        codeLocation(FailingRun.class) + File.pathSeparator + codeLocation(CancelOnShutdown.class),
                        FailingRun.class.getName())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals("ended", output.strip());
        assertEquals(130, process.waitFor());
    }

    private static String codeLocation(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI())
                .toString();
    }

    /** A run in which a step failed before Ctrl-C was pressed, so it ends as failed rather than cancelled. */
    static final class FailingRun implements ActiveRun {
        private final CountDownLatch cancelled = new CountDownLatch(1);
        private final CountDownLatch printed = new CountDownLatch(1);

        @SuppressWarnings("SystemOut")
        public static void main(String[] args) throws Exception {
            FailingRun run = new FailingRun();
            try {
                CancelOnShutdown shutdownHook = new CancelOnShutdown(run);
                Thread.ofPlatform().daemon().start(() -> System.exit(130));
                run.cancelled.await();
                shutdownHook.unregister();
                System.out.println("ended");
            } catch (IllegalStateException e) {
                System.out.println(e);
            } finally {
                run.printed.countDown();
            }
        }

        @Override
        public void cancel(RunEvent.CancelMode cancelMode) {
            cancelled.countDown();
        }

        @Override
        public RunEvent.Outcome await() throws InterruptedException {
            printed.await();
            return RunEvent.Outcome.FAILED;
        }
    }
}

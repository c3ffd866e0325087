// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.FxWatchdog;
import dev.hearth.ui.testing.HeadlessToolkit;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class FxWatchdogIT {
    private static void blockForThreeSeconds() {
        try {
            assertFalse(new CountDownLatch(1).await(3, TimeUnit.SECONDS));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void reportsOnlyStepThatBlocksFxThread() {
        try (FxWatchdog watchdog = new FxWatchdog(500, 300)) {
            watchdog.startStep("quick");
            Fx.run(() -> {});
            watchdog.startStep("slow");
            Fx.run(FxWatchdogIT::blockForThreeSeconds);
            Fx.await("it is named", () -> !watchdog.stalls().isEmpty());
            assertEquals(Set.of("slow"), watchdog.stalls().keySet());
        }
    }
}

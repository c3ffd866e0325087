// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests running system commands, including ones that hang. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SystemNetworkTablesIT {
    private static final List<String> HANGING_COMMAND = List.of("sleep", "600");

    @Test
    void returnsCommandOutput() throws Exception {
        assertEquals("10.0.0.1\n", SystemNetworkTables.runCommand(List.of("echo", "10.0.0.1"), Duration.ofSeconds(50)));
    }

    @Test
    void timesOutHangingCommand() {
        assertThrows(IOException.class, () -> SystemNetworkTables.runCommand(HANGING_COMMAND, Duration.ofMillis(200)));
    }

    @Test
    void stopsWaitingWhenInterrupted() {
        Thread.currentThread().interrupt();
        assertThrows(
                InterruptedException.class,
                () -> SystemNetworkTables.runCommand(HANGING_COMMAND, Duration.ofMinutes(10)));
    }
}

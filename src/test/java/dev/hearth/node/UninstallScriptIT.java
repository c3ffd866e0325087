// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class UninstallScriptIT {

    /** Runs only the line that calls k3s-killall.sh, because the rest of the script would change this machine. */
    @Test
    void stopsPodsWithoutClearingTailscaleRoutes(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("killall"), "tailscale set --advertise-routes=\n: > stopped\nexit 0\n");
        assertTrue(Files.writeString(folder.resolve("tailscale"), "#!/bin/sh\n: > cleared\n")
                .toFile()
                .setExecutable(true));
        String call = NodeScripts.UNINSTALL
                .lines()
                .filter(line -> line.contains("k3s-killall.sh") && line.contains(">/dev/null"))
                .findFirst()
                .orElseThrow();
        ProcessBuilder shell = new ProcessBuilder(
                        "/bin/sh", "-c", call.replace("/usr/local/bin/k3s-killall.sh", "./killall"))
                .directory(folder.toFile());
        shell.environment().put("PATH", folder.toString());
        assertEquals(0, shell.start().waitFor());
        assertTrue(Files.exists(folder.resolve("stopped")));
        assertFalse(Files.exists(folder.resolve("cleared")));
    }
}

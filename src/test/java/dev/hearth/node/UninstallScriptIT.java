// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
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

    @Test
    void deletesAndReportsOnlyUfwRulesOfHearth(@TempDir Path folder) throws Exception {
        String ufw = """
                ufw() {
                  [ "$1" = show ] || { echo "$*" >> deleted; return; }
                  echo "ufw allow from 10.42.0.0/16 comment 'Hearth'"
                  echo "ufw allow from 192.168.5.77 comment 'Hearth:node3'"
                  echo "ufw allow from 192.168.5.78 comment 'Hearth: my own'"
                }
                """;
        String calls = (NodeScripts.LEFTOVERS + NodeScripts.UNINSTALL)
                .lines()
                .filter(line -> line.contains("ufw show added"))
                .collect(Collectors.joining("\n"));
        Process shell = new ProcessBuilder("/bin/sh", "-c", ufw + calls)
                .directory(folder.toFile())
                .start();

        assertEquals(
                "left=rule allow from 10.42.0.0/16\nleft=rule allow from 192.168.5.77\n",
                new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        assertEquals(0, shell.waitFor());
        assertEquals(
                "delete allow from 10.42.0.0/16 comment Hearth\ndelete allow from 192.168.5.77 comment Hearth:node3\n",
                Files.readString(folder.resolve("deleted")));
    }
}

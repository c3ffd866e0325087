// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/**
 * When a lab test fails, saves the journal of every running node to {@code target/lab} and prints any stuck processes.
 * The state of the cluster is then unknown, so no other suite reuses it.
 */
final class SaveNodeLogs implements TestWatcher {
    private static final String LIST_STUCK_PROCESSES = """
            hostname; uptime
            ps -eo pid,ppid,stat,etimes,wchan:24,args | awk '$3 ~ /D/ || ($4 > 5 && / sudo /)' | cut -c1-200
            """;

    @Override
    public void testFailed(ExtensionContext context, Throwable cause) {
        SharedCluster.discard();
        String test = context.getDisplayName().replaceAll("[^A-Za-z0-9]", "");
        Lab.run("status")
                .lines()
                .filter(line -> line.endsWith(" up"))
                .forEach(line -> save(test, line.substring(0, line.indexOf(' '))));
    }

    private static void save(String test, String node) {
        try {
            // Logs in as root, because sudo may be the process that is stuck.
            System.err.println(Lab.ssh(node, LIST_STUCK_PROCESSES));
            Path directory = Files.createDirectories(Path.of("target", "lab", test));
            Files.writeString(
                    directory.resolve(node + ".log"), Lab.ssh(node, "journalctl -o short-iso --no-pager -n 5000"));
        } catch (IOException | AssertionError e) {
            System.err.println("Could not save the journal of " + node + ": " + e.getMessage());
        }
    }
}

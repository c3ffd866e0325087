// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Controls the lab, a set of Debian containers that act as nodes, through the script {@code src/lab/lab}. The lab must
 * have been set up in online or offline mode.
 */
final class Lab {
    static final Path STATE = Path.of(System.getenv().getOrDefault("HEARTH_LAB", "/var/tmp/hearth-lab"));
    static final Path SCRIPT = Path.of("src/lab/lab").toAbsolutePath();
    static final Path SSH_KEY = STATE.resolve("id_ed25519");
    static final String SUDO_PASSWORD = "correct-horse";
    static final String VIP = "192.168.5.200";
    static final String INGRESS_IP = "192.168.5.201";
    /**
     * A timeout that only detects hangs. It is far longer than any operation takes, because no lab test asserts on
     * speed.
     */
    static final Duration TIMEOUT = Duration.ofMinutes(Integer.getInteger("hearth.lab.minutes", 20));

    private Lab() {}

    /**
     * Returns whether the lab uses local substitutes for upstream software and services instead of the real internet.
     */
    static boolean isOffline() {
        Path mode = STATE.resolve("mode");
        assertTrue(Files.exists(mode), "The lab is not set up. Run the tests with src/lab/run-tests.");
        return read(mode).strip().equals("offline");
    }

    /** Fails, rather than skips, a test that cannot run in online mode. */
    static void requireOffline(String dependency) {
        assertTrue(isOffline(), "This test needs the offline lab for " + dependency + ". See docs/testing.md.");
    }

    /** Runs a {@code lab} command, which must succeed, and returns its output. */
    static String run(String... arguments) {
        return execute(concat(List.of(SCRIPT.toString()), arguments));
    }

    /** Runs a shell script as root on a node, and returns its output. */
    static String ssh(String node, String script) {
        return run("ssh", node, script);
    }

    /** Replaces all nodes with {@code count} empty ones. */
    static void resetNodes(int count) {
        run("up", String.valueOf(count), "--fresh");
    }

    /** Replaces all nodes with empty ones of the given kinds, which {@code src/lab/kinds.sh} describes. */
    static void resetNodes(List<String> kinds) {
        run(concat(concat(List.of("up"), kinds.toArray(String[]::new)), "--fresh")
                .toArray(String[]::new));
    }

    /** Returns the fingerprint of a node's SSH host key, read on the node itself. */
    static String hostKey(String node) {
        return ssh(node, "ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub | cut -d' ' -f2")
                .strip();
    }

    /** Returns whether an API server responds at an IP address within a second. */
    static boolean isApiReachable(String ip) {
        return succeeds("exec", "curl", "-skf", "-m", "1", "-o", "/dev/null", "https://" + ip + ":6443/ping");
    }

    private static boolean succeeds(String... arguments) {
        try {
            return new ProcessBuilder(concat(List.of(SCRIPT.toString()), arguments))
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Starts a command on the workstation, with standard output and standard error redirected to {@code output}. */
    static Process startOnWorkstation(Map<String, String> environment, Path output, List<String> command)
            throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(concat(List.of(SCRIPT.toString(), "exec"), command.toArray(String[]::new)));
        builder.environment().putAll(environment);
        return builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    }

    /** Polls until the condition is true and returns the seconds that took. Fails after {@link #TIMEOUT}. */
    static double await(String description, BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                throw new AssertionError("Timed out after " + TIMEOUT.toSeconds() + " s waiting for " + description);
            }
            try {
                TimeUnit.MILLISECONDS.sleep(200);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
        return secondsSince(start);
    }

    static double secondsSince(long startNanos) {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    /** Prints a duration to the test log. Durations are never asserted. */
    static void report(String description, double seconds) {
        System.out.printf(Locale.ROOT, "lab: %s: %.1f s%n", description, seconds);
    }

    /** Runs a program on the host, which must succeed, and returns its standard output and standard error. */
    static String execute(List<String> command) {
        try {
            Path output = Files.createTempFile("lab", ".out");
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            boolean exited = process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            String text = read(output);
            Files.delete(output);
            if (!exited || process.exitValue() != 0) {
                process.destroyForcibly();
                String failure = exited ? " exited with code " + process.exitValue() : " timed out";
                throw new AssertionError(String.join(" ", command) + failure + ":\n" + text);
            }
            return text;
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Reads a file that a process may still be writing, so an incomplete last character is not an error. */
    static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<String> concat(List<String> first, String... rest) {
        return Stream.concat(first.stream(), Stream.of(rest)).toList();
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The lab's commands. {@code -Dhearth.lab} names its folder, HEARTH_LAB its state. */
final class Lab {
    static final Path STATE = Path.of(System.getenv().getOrDefault("HEARTH_LAB", "/var/tmp/hearth-lab"));
    /** Longer than anything takes that does not hang, on the slowest machine so far: no test here is about speed. */
    static final Duration HANGS = Duration.ofMinutes(20);

    static final Path FOLDER = Path.of(System.getProperty("hearth.lab", "../shared/lab"))
            .toAbsolutePath()
            .normalize();

    private Lab() {}

    /** Whether its images were built here: their sources are not everywhere. */
    static boolean hasArgoCd() throws IOException {
        try (Stream<Path> images = Files.list(STATE.resolve("images"))) {
            return images.anyMatch(image -> image.getFileName().toString().startsWith("quay.io_argoproj_argocd"));
        }
    }

    /** Runs a command of the lab, which must end with 0. */
    static String lab(String... words) {
        return done(command(List.of(FOLDER.resolve("lab").toString()), words));
    }

    /** Fresh machines, and the played internet around them. */
    static void fresh(int nodes) {
        lab("up", String.valueOf(nodes), "--fresh");
        world("up");
    }

    /** Another machine in the place of one, with nothing on it. */
    static void wipe(String node) {
        lab("cut", node);
        Path disk = STATE.resolve("nodes").resolve(node);
        done(List.of("sh", "-c", "umount -l \"$1/root\"; rm -rf \"$1\"", "wipe", disk.toString()));
        // It has another network card: the desk would go on calling the old one for half a minute.
        lab("exec", "ip", "neigh", "flush", "all");
        lab("boot", node);
    }

    /** Its fingerprint, as somebody at the machine reads it. */
    static String hostKey(String node) {
        return lab("ssh", node, "ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub")
                .split(" ")[1];
    }

    /** A cluster by hand, on as many machines; says how long each part took. */
    static String bare(int nodes) {
        return done(List.of(FOLDER.resolve("bare").toString(), String.valueOf(nodes)));
    }

    /** Runs a command of the played internet, which must end with 0. */
    static String world(String... words) {
        return done(command(List.of(FOLDER.resolve("world/world").toString()), words));
    }

    /** At the desk, where Hearth runs. */
    static Process atDesk(Map<String, String> environment, Path output, List<String> words) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                command(List.of(FOLDER.resolve("lab").toString(), "exec"), words.toArray(String[]::new)));
        builder.environment().putAll(environment);
        return builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    }

    static String kubectl(Path kubeconfig, String... words) {
        return lab(command(
                        List.of(
                                "exec",
                                STATE.resolve("bin/k3s").toString(),
                                "kubectl",
                                "--kubeconfig",
                                kubeconfig.toString()),
                        words)
                .toArray(String[]::new));
    }

    /** Whether {@code https://ADDRESS:6443/ping} answers within a second. */
    static boolean pings(String address) {
        try {
            return new ProcessBuilder(
                                    FOLDER.resolve("lab").toString(),
                                    "exec",
                                    "curl",
                                    "-skf",
                                    "-m",
                                    "1",
                                    "-o",
                                    "/dev/null",
                                    "https://" + address + ":6443/ping")
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Seconds until it holds; fails with what was waited for. */
    static double until(String what, BooleanSupplier holds) {
        long start = System.nanoTime();
        while (!holds.getAsBoolean()) {
            if (System.nanoTime() - start > HANGS.toNanos()) {
                throw new AssertionError("not within " + HANGS.toSeconds() + " s: " + what);
            }
            try {
                TimeUnit.MILLISECONDS.sleep(200);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
        return (System.nanoTime() - start) / 1e9;
    }

    private static List<String> command(List<String> start, String... words) {
        List<String> all = new ArrayList<>(start);
        all.addAll(List.of(words));
        return all;
    }

    /** Runs a program, which must end with 0. */
    static String done(List<String> words) {
        try {
            Path output = Files.createTempFile("lab", ".out");
            Process process = new ProcessBuilder(words)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            boolean ended = process.waitFor(HANGS.toSeconds(), TimeUnit.SECONDS);
            String text = Files.readString(output);
            Files.delete(output);
            if (!ended || process.exitValue() != 0) {
                process.destroyForcibly();
                throw new AssertionError(String.join(" ", words)
                        + (ended ? " ended with " + process.exitValue() : " did not end") + ":\n" + text);
            }
            return text;
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}

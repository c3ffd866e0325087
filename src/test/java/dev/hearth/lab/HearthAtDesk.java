// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Hearth as a user of the desk starts it: a process of its own, default settings, a plan file, a folder of its own. */
final class HearthAtDesk {
    private final Path folder;
    private final Path plan;
    private final Path secrets;
    /** By the last byte: the shared address, and the machines' that are not at the lab's. */
    private int vip = 200;

    private final Map<Integer, Integer> moved = new TreeMap<>();

    HearthAtDesk(Path folder) throws IOException {
        this.folder = folder;
        this.plan = folder.resolve("home.hearth.yaml");
        this.secrets = folder.resolve("secrets.yaml");
        Files.createFile(secrets, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(secrets, "sudo-password: correct-horse\n");
    }

    Path kubeconfig() {
        return folder.resolve("data/hearth/clusters/home/kubeconfig");
    }

    /** k3s and kube-vip alone. */
    void plan(int nodes, String... advanced) throws IOException {
        plan(nodes, "scope: control-plane\n", List.of(advanced));
    }

    /** Gives a machine another address, as a router does: plans that are written from now on have it. */
    void move(int node, int address) {
        Lab.lab(
                "ssh",
                "node" + node,
                "systemd-run -q sh -c 'sleep 1; ip addr flush dev eth0; ip addr add 192.168.5." + address
                        + "/24 dev eth0; ip route add default via 192.168.5.1; systemctl restart --no-block k3s'");
        moved.put(node, address);
    }

    void share(int address) {
        vip = address;
    }

    /** One more value in the file of secrets. */
    void secret(String name, String value) throws IOException {
        Files.writeString(secrets, name + ": \"" + value + "\"\n", StandardOpenOption.APPEND);
    }

    /**
     * @param sections of the plan, whole lines
     * @param advanced lines of its advanced part
     */
    void plan(int nodes, String sections, List<String> advanced) throws IOException {
        // of the one that may be added later, too
        String accepted = IntStream.rangeClosed(1, nodes + 1)
                .mapToObj(i -> "  - node" + i + "/os.virt\n  - node" + i + "/time.sync\n")
                .collect(Collectors.joining());
        String rows = IntStream.rangeClosed(1, nodes)
                .mapToObj(i -> "  - {name: node" + i + ", host: 192.168.5." + moved.getOrDefault(i, 10 + i) + "}\n")
                .collect(Collectors.joining());
        Files.writeString(plan, """
                schema: 1
                name: home
                %snetwork:
                  subnet: 192.168.5.0/24
                  gateway: 192.168.5.1
                  dns: [192.168.5.1]
                  dhcp: 192.168.5.100-192.168.5.150
                  vip: 192.168.5.%d
                  pool: 192.168.5.201-192.168.5.220
                  traefik: 192.168.5.201
                ssh:
                  user: homelab
                  key: %s
                  sudo: password
                nodes:
                %sadvanced:
                %saccepted:
                %s""".formatted(
                        sections,
                        vip,
                        Lab.STATE.resolve("id_ed25519"),
                        rows,
                        advanced.stream().map(line -> "  " + line + "\n").collect(Collectors.joining()),
                        accepted));
    }

    /** A plan of a cluster that other hands made, for two machines that run and a third to come. */
    Ended adopt(String server, String releases) throws IOException, InterruptedException {
        Ended ended = run(
                "adopt",
                "--name",
                "home",
                "--host",
                server,
                "--user",
                "homelab",
                "--key",
                Lab.STATE.resolve("id_ed25519").toString());
        Files.writeString(
                plan,
                "advanced: {" + releases + "}\naccepted: [node3/os.virt, node3/time.sync]\n",
                StandardOpenOption.APPEND);
        return ended;
    }

    /** Starts a command on the plan; its output goes to {@code output}, as JSON lines. */
    Process start(String command, Path output, String... more) throws IOException {
        List<String> words = new ArrayList<>(program());
        words.addAll(List.of(command.split(" ")));
        words.add(plan.toString());
        // An export asks no machine, and so for no secret.
        if (!command.equals("export")) {
            words.addAll(List.of("--secrets", secrets.toString()));
        }
        // These two write a file, and say so to people.
        if (!Set.of("export", "adopt").contains(command)) {
            words.add("--json");
        }
        if (Set.of("apply", "plan", "add-node", "repair", "adopt").contains(command)) {
            words.add("--accept-new-host-keys");
        }
        words.addAll(List.of(more));
        return Lab.atDesk(
                Map.of(
                        "XDG_CONFIG_HOME",
                        folder.resolve("config").toString(),
                        "XDG_DATA_HOME",
                        folder.resolve("data").toString(),
                        "XDG_CACHE_HOME",
                        folder.resolve("cache").toString(),
                        "XDG_STATE_HOME",
                        folder.resolve("state").toString()),
                output,
                words);
    }

    /** The classes that were just compiled, or with {@code -Dhearth.program=FILE} one that is installed. */
    private static List<String> program() {
        List<String> trust = List.of(
                "-Djavax.net.ssl.trustStore=" + Lab.STATE.resolve("world/truststore.p12"),
                "-Djavax.net.ssl.trustStorePassword=changeit");
        String installed = System.getProperty("hearth.program");
        if (installed != null) {
            return List.of(
                    "env",
                    "JAVA_TOOL_OPTIONS=" + String.join(" ", trust),
                    Path.of(installed).toAbsolutePath().toString());
        }
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                trust.getFirst(),
                trust.getLast(),
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                "dev.hearth.Launcher");
    }

    /**
     * Waits until a step of a command that was started acts.
     *
     * @param step how its id begins; empty for any
     * @return false when the command ended before
     */
    static boolean comesTo(String step, Process process, Path output) {
        Lab.until("a step that acts: " + step, () -> !process.isAlive() || acts(step, output));
        return acts(step, output);
    }

    private static boolean acts(String step, Path output) {
        try {
            return Files.readString(output)
                    .lines()
                    .anyMatch(
                            line -> line.contains("\"event\":\"step-acting\"") && line.contains("\"step\":\"" + step));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a command to its end. */
    Ended run(String command, String... more) throws IOException, InterruptedException {
        Path output = Files.createTempFile(folder, command, ".log");
        return ended(command, start(command, output, more), output);
    }

    /**
     * Runs a script that was exported, as a user of the desk whose keyboard says {@code typed} and whose curl trusts
     * the played internet.
     */
    Ended script(Path script, String typed) throws IOException, InterruptedException {
        Path output = Files.createTempFile(folder, "script", ".log");
        Process process = Lab.atDesk(
                Map.of("CURL_CA_BUNDLE", Lab.STATE.resolve("world/tls.crt").toString()),
                output,
                List.of("bash", script.toString()));
        try (Writer keyboard = process.outputWriter()) {
            keyboard.write(typed);
        }
        return ended("the script", process, output);
    }

    /** Waits for the end of what was started. */
    static Ended ended(String command, Process process, Path output) throws IOException, InterruptedException {
        long start = System.nanoTime();
        if (!process.waitFor(Lab.HANGS.toSeconds(), TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new AssertionError(command + " did not end:\n" + Files.readString(output));
        }
        return new Ended(process.exitValue(), Files.readString(output), (System.nanoTime() - start) / 1e9);
    }

    /** @param seconds wall clock, the Java machine's start included */
    record Ended(int exitCode, String output, double seconds) {
        /** Codes of the problems that steps failed with. */
        List<String> failures() {
            return output.lines()
                    .filter(line -> line.contains("\"event\":\"step-failed\""))
                    .map(line -> line.replaceAll(".*\"code\":\"([^\"]*)\".*", "$1"))
                    .toList();
        }

        /**
         * Wall clock of its last run, from the first look at the machines to the proof: in the window, all that follows
         * the review.
         */
        double secondsOfRun() {
            return Duration.parse(Pattern.compile("\"event\":\"run-ended\".*\"took\":\"([^\"]*)\"")
                                    .matcher(output)
                                    .results()
                                    .toList()
                                    .getLast()
                                    .group(1))
                            .toMillis()
                    / 1e3;
        }

        /** Where the time went: the steps that took longest, each with its seconds. */
        List<String> slowest(int count) {
            Pattern done = Pattern.compile("\"step\":\"([^\"]*)\".*\"took\":\"([^\"]*)\"");
            return done.matcher(output)
                    .results()
                    .sorted(Comparator.comparing((MatchResult found) -> Duration.parse(found.group(2)))
                            .reversed())
                    .limit(count)
                    .map(found -> "%s %.1f s"
                            .formatted(
                                    found.group(1),
                                    Duration.parse(found.group(2)).toMillis() / 1e3))
                    .toList();
        }

        /** The step that began to act last. */
        String lastActing() {
            return Pattern.compile("\"event\":\"step-acting\",\"step\":\"([^\"]*)\"")
                    .matcher(output)
                    .results()
                    .map(found -> found.group(1))
                    .reduce("none", (before, later) -> later);
        }

        /** Steps that changed something; one that only waits says that it acts, too, without changes. */
        List<String> acted() {
            return output.lines()
                    .filter(line -> line.contains("\"event\":\"step-acting\"") && line.contains("\"changes\":[{"))
                    .toList();
        }
    }
}

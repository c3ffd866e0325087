// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Plants faults on empty lab nodes, and checks what {@code hearth apply} prints when it refuses to build on them. */
final class PlantedFaults {
    /** {@code start UNIT COMMAND...} runs a command as a systemd service. */
    private static final String PRELUDE = """
            set -e
            start() { unit=$1; shift; systemd-run --quiet --unit="$unit" "$@"; }
            write() { mkdir -p "$(dirname "$1")"; printf '%b\\n' "$2" > "$1"; }
            """;

    private final HearthCli hearth;
    private final int servers;
    private final Map<String, String> scripts = new TreeMap<>();
    private final List<String> expected = new ArrayList<>();

    PlantedFaults(Path directory, int servers) throws IOException {
        this.hearth = HearthCli.in(directory);
        this.servers = servers;
        hearth.plan().writeControlPlane(servers);
        // The warnings that every container has stay open, so that no run can build a cluster.
        editPlan(plan -> plan.replaceFirst("accepted:\n(  - .*\n)+", ""));
    }

    /** Replaces the nodes with empty ones. */
    PlantedFaults onEmptyNodes() {
        Lab.resetNodes(servers);
        return this;
    }

    /** Adds a script that runs as root on a node before the next run, and the texts that it must cause. */
    PlantedFaults plant(String node, String script, String... printed) {
        scripts.merge(node, script + "\n", String::concat);
        return expect(printed);
    }

    PlantedFaults expect(String... printed) {
        expected.addAll(List.of(printed));
        return this;
    }

    PlantedFaults editPlan(UnaryOperator<String> edit) throws IOException {
        Files.writeString(
                hearth.plan().path(), edit.apply(Files.readString(hearth.plan().path())));
        return this;
    }

    /**
     * Runs {@code apply} with output for people, and asserts its exit code and all texts expected since the last run.
     */
    String assertRefused(int exitCode) throws IOException {
        scripts.forEach((node, script) -> Lab.ssh(node, PRELUDE + script));
        scripts.clear();
        Path directory = hearth.directory();
        Map<String, String> environment = new TreeMap<>(Map.of("LC_ALL", "C.UTF-8"));
        List.of("CONFIG", "DATA", "CACHE", "STATE")
                .forEach(kind -> environment.put(
                        "XDG_" + kind + "_HOME", directory.resolve(kind).toString()));
        Path log = Files.createTempFile(directory, "hearth", ".log");
        List<String> command = Lab.concat(
                program(),
                "apply",
                hearth.plan().path().toString(),
                "--secrets",
                directory.resolve("secrets.yaml").toString(),
                "--accept-new-host-keys",
                "--verbose");
        CommandResult result = CommandResult.await(Lab.startOnWorkstation(environment, log, command), log);
        String output = result.output();
        System.out.println(output);
        assertEquals(
                List.of(),
                expected.stream().filter(text -> !output.contains(text)).toList(),
                "missing texts");
        expected.clear();
        return result.assertExitCode(exitCode).output();
    }

    private static List<String> program() {
        String installed = System.getProperty("hearth.program");
        return installed != null
                ? List.of(Path.of(installed).toAbsolutePath().toString())
                : List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                        "dev.hearth.Launcher");
    }
}

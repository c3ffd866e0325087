// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator.model;

import dev.hearth.node.K3sConfig;
import dev.hearth.node.K3sFlags;
import dev.hearth.node.K3sPaths;
import dev.hearth.simulator.data.SimulatedCertificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings that simulated k3s reads at startup: config.yaml, its drop-in files and the command line. Later sources
 * override earlier ones, except that the command line extends lists.
 */
record SimulatedK3sSettings(SimulatedNode node, String command) {
    private static final String DROP_IN_FOLDER = K3sPaths.CONFIG + ".d";

    /** Returns the effective flags, or empty if config.yaml cannot be read. */
    Optional<K3sFlags> read() {
        Optional<K3sFlags> mainConfig = readFlags(K3sPaths.CONFIG);
        return mainConfig.map(flags -> {
            TreeMap<String, List<String>> all = new TreeMap<>(flags.values());
            node.listFolder(DROP_IN_FOLDER)
                    .forEach(path -> readFlags(path).ifPresent(dropIn -> all.putAll(dropIn.values())));
            K3sFlags.ofArguments(commandArgs())
                    .values()
                    .forEach((key, values) -> all.merge(
                            key,
                            values,
                            (configured, given) -> K3sFlags.APPENDED_BY_COMMAND_LINE.contains(key)
                                    ? Stream.concat(configured.stream(), given.stream())
                                            .toList()
                                    : given));
            return new K3sFlags(all);
        });
    }

    /** Formats flags as k3s does in the annotation on its Node. */
    static String nodeArgsAnnotation(String role, K3sFlags flags) {
        List<String> args = new ArrayList<>(List.of(role));
        flags.values()
                .forEach((key, values) -> values.forEach(
                        value -> args.addAll(List.of("--" + key, key.contains("token") ? "********" : value))));
        return args.stream().map(arg -> '"' + arg + '"').collect(Collectors.joining(",", "[", "]"));
    }

    /** Returns the output of Hearth's {@code k3s-process} node command, which describes the running k3s process. */
    String describeProcess(String unit, Optional<Instant> started, SimulatedCertificate certificate) {
        StringBuilder text = new StringBuilder("survey=1\n");
        started.ifPresent(
                since -> text.append("started=").append(since.getEpochSecond()).append('\n'));
        for (String path : List.of(K3sPaths.CONFIG, K3sPaths.REGISTRIES)) {
            node.lastModified(path)
                    .ifPresent(at -> text.append("written=")
                            .append(at.getEpochSecond())
                            .append(' ')
                            .append(path)
                            .append('\n'));
        }
        node.listFolder(DROP_IN_FOLDER)
                .forEach(path -> text.append("drop=").append(path).append('\n'));
        if (!certificate.equals(SimulatedCertificate.NONE)) {
            text.append("certificate=").append(certificate.base64()).append('\n');
        }
        text.append("exec={ path=/usr/local/bin/k3s ; argv[]=/usr/local/bin/k3s ")
                .append(command)
                .append(" ; ignore_errors=no }\n");
        return text.append("unit=/etc/systemd/system/")
                .append(unit)
                .append(".service\nend=ok\n")
                .toString();
    }

    private List<String> commandArgs() {
        return Arrays.asList(command.split(" +"));
    }

    /**
     * Reads the flags from a configuration file. Drop-in files can be parsed only in the YAML style that Hearth writes.
     */
    private Optional<K3sFlags> readFlags(String path) {
        String header = path.equals(K3sPaths.CONFIG) ? "" : "# hearth-cluster: x\n";
        return node.file(path)
                .flatMap(file -> K3sConfig.parse(header + file.text()))
                .map(K3sFlags::of);
    }

    /** Returns whether a component bundled with k3s is enabled. */
    static boolean isEnabled(Map<String, List<String>> flags, String component) {
        return flags.getOrDefault("disable", List.of()).stream()
                .noneMatch(value -> Arrays.asList(value.split(",")).contains(component));
    }
}

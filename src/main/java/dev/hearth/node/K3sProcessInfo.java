// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import dev.hearth.domain.problem.ProblemException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Describes how k3s was started on a node, and which configuration it reads in addition to Hearth's file.
 *
 * @param startedAt the process start time in epoch seconds on the node's clock; empty if k3s is not running
 * @param modifiedAt the modification times of Hearth's files, by path
 * @param dropIns the files in config.yaml.d, in the order in which k3s reads them
 * @param commandLineFlags the flags on the unit's command line
 * @param unitFile the file that defines that command line
 * @param configFileOverride the value of K3S_CONFIG_FILE in the unit's environment
 * @param certificatesExpireAt when its internal certificates expire; empty if it has none yet
 */
public record K3sProcessInfo(
        Optional<Long> startedAt,
        Map<String, Long> modifiedAt,
        List<String> dropIns,
        K3sFlags commandLineFlags,
        String unitFile,
        Optional<String> configFileOverride,
        Optional<Instant> certificatesExpireAt) {
    /** Matches the arguments in the output of {@code systemctl show -p ExecStart}. */
    private static final Pattern ARGUMENTS = Pattern.compile("argv\\[]=(.*?) ;");

    public K3sProcessInfo {
        modifiedAt = Map.copyOf(modifiedAt);
        dropIns = List.copyOf(dropIns);
    }

    static K3sProcessInfo parse(String node, String output) throws ProblemException {
        ScriptOutput values = ScriptOutput.parse(node, output);
        if (values.all("started").contains("")) {
            throw ScriptOutput.unreadable(node, "started=");
        }
        Map<String, Long> modifiedAt = new TreeMap<>();
        values.fields("written").stream()
                .filter(fields -> fields.length == 2)
                .forEach(fields -> modifiedAt.put(fields[1], Long.valueOf(fields[0])));
        Matcher arguments = ARGUMENTS.matcher(values.first("exec").orElse(""));
        K3sFlags commandLineFlags = arguments.find()
                ? K3sFlags.ofArguments(Arrays.asList(arguments.group(1).split(" +")))
                : K3sFlags.none();
        return new K3sProcessInfo(
                values.number("started").map(Double::longValue),
                modifiedAt,
                values.all("drop").stream().sorted().toList(),
                commandLineFlags,
                values.first("unit").orElse("systemd"),
                values.first("env"),
                values.first("certificate").flatMap(K3sCertificateExpiry::expiry));
    }

    /** Returns whether a file was modified after k3s started, so that k3s has not read its current content. */
    public boolean isModifiedSinceStart(String path) {
        return startedAt.isPresent() && modifiedAt.getOrDefault(path, 0L) > startedAt.get();
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import dev.hearth.domain.secret.Secret;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The file {@code /etc/rancher/k3s/registries.yaml}, which lists the mirror endpoints of image registries (k3s
 * documentation, "Private Registry Configuration").
 */
public final class RegistriesFile {
    static final String HEADER = "# Written by Hearth: mirrors of image registries";
    private static final Pattern MIRROR = Pattern.compile("  \"([^\"]+)\":\\n    endpoint: \\[(.*)]\\n");
    private static final Pattern QUOTED = Pattern.compile("\"([^\"]+)\"");

    private RegistriesFile() {}

    /**
     * @param registries the endpoints by registry host, already validated to contain no quotes or control characters
     */
    public static Secret render(SortedMap<String, List<String>> registries) {
        String mirrors = registries.entrySet().stream()
                .map(entry -> "  \"" + entry.getKey() + "\":\n    endpoint: ["
                        + entry.getValue().stream()
                                .map(endpoint -> '"' + endpoint + '"')
                                .collect(Collectors.joining(", "))
                        + "]\n")
                .collect(Collectors.joining());
        return Secret.of(HEADER + "\nmirrors:" + (mirrors.isEmpty() ? " {}\n" : "\n" + mirrors));
    }

    /** Parses the output of {@link #render}. Returns empty for any other file. */
    public static Optional<SortedMap<String, List<String>>> parse(String text) {
        SortedMap<String, List<String>> registries = new TreeMap<>();
        MIRROR.matcher(text)
                .results()
                .forEach(found -> registries.put(
                        found.group(1),
                        QUOTED.matcher(found.group(2))
                                .results()
                                .map(endpoint -> endpoint.group(1))
                                .toList()));
        return Optional.of(registries)
                .filter(found -> render(found).revealText().equals(text));
    }

    public static boolean isWrittenByHearth(String text) {
        return text.startsWith(HEADER);
    }
}

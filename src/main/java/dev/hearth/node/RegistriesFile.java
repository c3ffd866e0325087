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
 * {@code /etc/rancher/k3s/registries.yaml}: which endpoints serve an image registry (k3s documentation, "Private
 * Registry Configuration").
 */
public final class RegistriesFile {
    static final String MARK = "# Written by Hearth: mirrors of image registries";
    private static final Pattern MIRROR = Pattern.compile("  \"([^\"]+)\":\\n    endpoint: \\[(.*)]\\n");
    private static final Pattern QUOTED = Pattern.compile("\"([^\"]+)\"");

    private RegistriesFile() {}

    /** @param registries host to endpoints; checked before: no quotes, no control characters */
    public static Secret render(SortedMap<String, List<String>> registries) {
        String mirrors = registries.entrySet().stream()
                .map(entry -> "  \"" + entry.getKey() + "\":\n    endpoint: ["
                        + entry.getValue().stream()
                                .map(endpoint -> '"' + endpoint + '"')
                                .collect(Collectors.joining(", "))
                        + "]\n")
                .collect(Collectors.joining());
        return Secret.of(MARK + "\nmirrors:" + (mirrors.isEmpty() ? " {}\n" : "\n" + mirrors));
    }

    /** What a file of {@link #render} says; empty for any other. */
    public static Optional<SortedMap<String, List<String>>> read(String text) {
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

    public static boolean ours(String text) {
        return text.startsWith(MARK);
    }
}

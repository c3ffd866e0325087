// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.release;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A deprecated API that a client has requested from an API server (docs/facts.md, k3s: deprecated APIs).
 *
 * @param apiVersion such as {@code policy/v1beta1}
 * @param removedIn the first version without it; empty if no removal is planned
 */
public record DeprecatedApi(String apiVersion, String resource, Optional<KubernetesMinor> removedIn) {
    private static final String METRIC = "apiserver_requested_deprecated_apis{";
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");

    /** Returns the APIs that an API server's {@code /metrics} page lists. */
    public static List<DeprecatedApi> parseMetrics(String metrics) {
        return metrics.lines()
                .filter(line -> line.startsWith(METRIC) && !line.endsWith(" 0"))
                .map(DeprecatedApi::parseSample)
                .distinct()
                .toList();
    }

    private static DeprecatedApi parseSample(String line) {
        Map<String, String> labels = new HashMap<>();
        LABEL.matcher(line).results().forEach(label -> labels.put(label.group(1), label.group(2)));
        String group = labels.getOrDefault("group", "");
        return new DeprecatedApi(
                (group.isEmpty() ? "" : group + "/") + labels.getOrDefault("version", ""),
                labels.getOrDefault("resource", ""),
                KubernetesMinor.parse(labels.getOrDefault("removed_release", "")));
    }

    /** Returns whether the given version no longer serves this API. */
    public boolean isRemovedIn(KubernetesMinor version) {
        return removedIn.filter(removal -> removal.compareTo(version) <= 0).isPresent();
    }

    @Override
    public String toString() {
        return apiVersion + " " + resource;
    }
}

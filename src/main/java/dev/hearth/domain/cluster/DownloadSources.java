// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.cluster;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The sources of downloads and container images.
 *
 * @param mirror URL or folder that replaces every download; null for upstream
 * @param releases a releases.yaml that replaces the built-in one; null for the built-in one (a mirror's own file takes
 *     precedence)
 * @param registries mirror endpoints by image registry, for /etc/rancher/k3s/registries.yaml; empty for none
 */
public record DownloadSources(
        @Nullable String mirror, @Nullable String releases, SortedMap<String, List<String>> registries) {
    public DownloadSources {
        registries = Collections.unmodifiableSortedMap(new TreeMap<>(registries));
    }

    public static DownloadSources upstream() {
        return new DownloadSources(null, null, new TreeMap<>());
    }
}

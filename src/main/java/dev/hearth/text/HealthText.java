// SPDX-License-Identifier: Apache-2.0
package dev.hearth.text;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.Health;
import dev.hearth.domain.cluster.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What of a cluster works, and what may still fail, in sentences with its own numbers. */
public final class HealthText {
    private HealthText() {}

    /** The API first, then the servers, then what is missing. */
    public static List<String> of(Health health, ClusterSpec spec, Texts texts) {
        List<String> lines = new ArrayList<>();
        lines.add(texts.get(
                (health.answers() ? "health.api" : "health.silent")
                        + (spec.apiNode().isPresent() ? ".own" : ""),
                Map.of(
                        "vip",
                        spec.addresses().vip().toString(),
                        "node",
                        spec.apiNode().map(NodeSpec::name).orElse(""))));
        lines.add(texts.get(
                !health.answers()
                        ? "health.silent-servers"
                        : health.servers().servers() == 0
                                ? "health.no-etcd"
                                : health.spare() < 0 ? "health.lost" : "health.servers",
                Map.of(
                        "voting",
                        String.valueOf(health.voting()),
                        "servers",
                        String.valueOf(health.servers().servers()),
                        "spare",
                        String.valueOf(health.spare()),
                        "majority",
                        String.valueOf(health.servers().majority()))));
        if (!health.served()) {
            lines.add(texts.get(
                    "health.unserved",
                    Map.of("address", spec.addresses().traefik().toString())));
        }
        if (!health.away().isEmpty()) {
            lines.add(texts.get(
                    health.answers() ? "health.away" : "health.silent-away",
                    Map.of("nodes", String.join(", ", new TreeSet<>(health.away())))));
        }
        String waiting = health.workloads().entrySet().stream()
                .filter(each -> each.getValue().ready() < each.getValue().all())
                .map(Map.Entry::getKey)
                .sorted()
                .map(component -> texts.get("component." + component))
                .collect(Collectors.joining(", "));
        if (!waiting.isEmpty()) {
            lines.add(texts.get("health.pods", Map.of("components", waiting)));
        }
        new TreeMap<>(health.ending())
                .forEach((certificate, end) -> lines.add(texts.get(
                        "health.ending." + certificate.name().toLowerCase(Locale.ROOT)
                                + (certificate == Health.Certificate.K3S && spec.adopted() ? ".adopted" : ""),
                        Map.of("date", end.toString()))));
        return List.copyOf(lines);
    }

    /** @param asPlanned whether everything that was looked at is as planned */
    public static String level(Health health, boolean asPlanned, Texts texts) {
        return texts.get("health." + health.level(asPlanned).name().toLowerCase(Locale.ROOT));
    }

    /** As {@link #level}, of a cluster of which only that was looked at. */
    public static String works(Health health, Texts texts) {
        return texts.get("works." + health.level(true).name().toLowerCase(Locale.ROOT));
    }

    public static String workloads(Health.Workloads found, Texts texts) {
        return texts.get(
                "health.workloads", Map.of("ready", String.valueOf(found.ready()), "all", String.valueOf(found.all())));
    }

    /** Versions by component, as releases.yaml names them: {@code Argo CD v3.5.5, cert-manager v1.21.2}. */
    public static String versions(SortedMap<String, String> versions, Texts texts) {
        return versions.entrySet().stream()
                .map(one -> texts.get("component." + one.getKey()) + " " + one.getValue())
                .collect(Collectors.joining(", "));
    }
}

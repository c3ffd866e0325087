// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator.model;

import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.node.K3sFlags;
import dev.hearth.simulator.data.NestedMaps;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The user's labels and taints on a Node. k3s adds the labels at every start, but the taints only at registration. */
final class SimulatedLabelsAndTaints {
    private final Map<String, String> labels = new TreeMap<>();
    private List<Map<String, Object>> taints = List.of();

    void onStart(K3sFlags flags, boolean registering) {
        if (registering) {
            labels.clear();
            taints = flags.values().getOrDefault("node-taint", List.of()).stream()
                    .map(taint -> taint.split("[=:]", -1))
                    .map(parts -> Map.<String, Object>of(
                            "key",
                            parts[0],
                            "value",
                            parts.length == 3 ? parts[1] : "",
                            "effect",
                            parts[parts.length - 1]))
                    .toList();
        }
        flags.values().getOrDefault("node-label", List.of()).stream()
                .map(label -> label.split("=", 2))
                .forEach(parts -> labels.put(parts[0], parts[parts.length - 1]));
    }

    void patch(Map<String, Object> patch) {
        if (patch.get("metadata") instanceof Map<?, ?> metadata
                && metadata.get("labels") instanceof Map<?, ?> changed) {
            changed.forEach((key, value) -> labels.compute(key.toString(), (_, _) -> (String) value));
        }
        taints = new LiveObject(
                        new ObjectRef("v1", "Node", "", "patch"), Map.of("spec", patch.getOrDefault("spec", Map.of())))
                .items("spec", "taints").stream().map(LiveObject::content).toList();
    }

    boolean repelsPods() {
        return taints.stream().anyMatch(taint -> !"PreferNoSchedule".equals(taint.get("effect")));
    }

    LiveObject addTo(LiveObject node) {
        return new LiveObject(
                node.ref(),
                NestedMaps.merge(
                        node.content(),
                        Map.of("metadata", Map.of("labels", Map.copyOf(labels)), "spec", Map.of("taints", taints))));
    }
}

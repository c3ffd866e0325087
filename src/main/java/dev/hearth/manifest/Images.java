// SPDX-License-Identifier: Apache-2.0
package dev.hearth.manifest;

import dev.hearth.port.LiveObject;
import dev.hearth.port.Manifest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The images that workloads name, and how many pods use each.
 *
 * @param pods image to the number of its pods; {@link Integer#MAX_VALUE} when there is one on each node
 */
public record Images(Map<String, Integer> pods) {
    /** Kinds that make pods. */
    public static final Set<String> WORKLOADS = Set.of("Deployment", "StatefulSet", "DaemonSet");

    public Images {
        pods = Map.copyOf(pods);
    }

    /**
     * Those of upstream's objects that make pods.
     *
     * @param namespace of objects that name none
     */
    public static List<Manifest> workloads(List<Map<String, Object>> documents, String namespace) {
        List<Manifest> workloads = new ArrayList<>();
        for (Map<String, Object> document : documents) {
            if (WORKLOADS.contains(Documents.ref(document).kind())) {
                Documents.at(document, "metadata").putIfAbsent("namespace", namespace);
                workloads.add(Documents.manifest(document));
            }
        }
        return workloads;
    }

    public static Images of(List<Map<String, Object>> workloads) {
        Map<String, Integer> pods = new TreeMap<>();
        for (Map<String, Object> document : workloads) {
            LiveObject workload = new LiveObject(Documents.ref(document), document);
            boolean daemons = workload.ref().kind().equals("DaemonSet");
            int replicas =
                    workload.text("spec", "replicas").map(Integer::parseInt).orElse(1);
            for (String image : named(workload)) {
                pods.merge(
                        image,
                        daemons ? Integer.MAX_VALUE : replicas,
                        (one, more) -> Integer.MAX_VALUE - one < more ? Integer.MAX_VALUE : one + more);
            }
        }
        return new Images(pods);
    }

    /** Those of which there is a pod for each of so many nodes; the scheduler spreads them. */
    public Set<String> onEach(int nodes) {
        Set<String> each = new TreeSet<>();
        pods.forEach((image, count) -> {
            if (count >= nodes) {
                each.add(image);
            }
        });
        return each;
    }

    /** Those that a workload names, each once. */
    public static Set<String> named(LiveObject workload) {
        Set<String> images = new HashSet<>();
        for (String list : List.of("containers", "initContainers")) {
            workload.items("spec", "template", "spec", list)
                    .forEach(container -> container.text("image").ifPresent(images::add));
        }
        return images;
    }
}

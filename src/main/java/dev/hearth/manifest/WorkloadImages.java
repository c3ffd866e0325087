// SPDX-License-Identifier: Apache-2.0
package dev.hearth.manifest;

import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.LiveObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The images that workloads use, and the number of pods for each.
 *
 * @param podCounts the pod count by image; {@link Integer#MAX_VALUE} if there is a pod on every node
 */
public record WorkloadImages(Map<String, Integer> podCounts) {
    /** The kinds that create pods. */
    public static final Set<String> WORKLOAD_KINDS = Set.of("Deployment", "StatefulSet", "DaemonSet");

    public WorkloadImages {
        podCounts = Map.copyOf(podCounts);
    }

    /**
     * Returns the upstream objects that create pods.
     *
     * @param namespace the default for objects without a namespace
     */
    public static List<KubernetesManifest> filterWorkloads(List<Map<String, Object>> documents, String namespace) {
        List<KubernetesManifest> workloads = new ArrayList<>();
        for (Map<String, Object> document : documents) {
            if (WORKLOAD_KINDS.contains(YamlDocuments.refOf(document).kind())) {
                YamlDocuments.mappingAt(document, "metadata").putIfAbsent("namespace", namespace);
                workloads.add(YamlDocuments.toManifest(document));
            }
        }
        return workloads;
    }

    public static WorkloadImages of(List<Map<String, Object>> workloads) {
        Map<String, Integer> podCounts = new TreeMap<>();
        for (Map<String, Object> document : workloads) {
            LiveObject workload = new LiveObject(YamlDocuments.refOf(document), document);
            boolean isDaemonSet = workload.ref().kind().equals("DaemonSet");
            int replicas =
                    workload.text("spec", "replicas").map(Integer::parseInt).orElse(1);
            for (String image : imagesOf(workload)) {
                podCounts.merge(
                        image,
                        isDaemonSet ? Integer.MAX_VALUE : replicas,
                        (total, added) -> Integer.MAX_VALUE - total < added ? Integer.MAX_VALUE : total + added);
            }
        }
        return new WorkloadImages(podCounts);
    }

    /** Returns the images with at least one pod per node, assuming that the scheduler spreads them. */
    public Set<String> imagesOnEveryNode(int nodes) {
        Set<String> images = new TreeSet<>();
        podCounts.forEach((image, count) -> {
            if (count >= nodes) {
                images.add(image);
            }
        });
        return images;
    }

    /** Returns the distinct images of a workload. */
    public static Set<String> imagesOf(LiveObject workload) {
        Set<String> images = new HashSet<>();
        for (String field : List.of("containers", "initContainers")) {
            workload.items("spec", "template", "spec", field)
                    .forEach(container -> container.text("image").ifPresent(images::add));
        }
        return images;
    }
}

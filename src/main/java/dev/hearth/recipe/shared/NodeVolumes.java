// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.shared;

import dev.hearth.domain.cluster.LocalVolume;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.ClusterObjects;
import dev.hearth.port.LiveObject;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The PersistentVolumes that are on a node's disk and nowhere else: those that only pods there may use, as k3s's own
 * storage class local-path makes them, and folders of the node (hostPath) that are bound to none, when a pod there has
 * one.
 */
public final class NodeVolumes {
    /** k3s gives the kubelet the node's name as its host name. */
    private static final String HOST = "kubernetes.io/hostname";

    private final String node;
    private final List<LiveObject> pods;

    private NodeVolumes(String node, List<LiveObject> pods) {
        this.node = node;
        this.pods = pods;
    }

    public static List<LocalVolume> of(String node, ClusterObjects objects)
            throws ProblemException, InterruptedException {
        List<LiveObject> volumes = objects.list("v1", "PersistentVolume", "", "");
        if (volumes.isEmpty()) {
            return List.of();
        }
        NodeVolumes there = new NodeVolumes(
                node,
                objects.list("v1", "Pod", "", "").stream()
                        .filter(pod -> !NodePods.ended(pod))
                        .toList());
        return volumes.stream().filter(there::has).map(there::named).toList();
    }

    private boolean has(LiveObject volume) {
        List<LiveObject> terms = volume.items("spec", "nodeAffinity", "required", "nodeSelectorTerms");
        return terms.isEmpty()
                ? volume.text("spec", "hostPath", "path").isPresent()
                        && users(volume)
                                .anyMatch(pod -> pod.text("spec", "nodeName")
                                        .filter(node::equals)
                                        .isPresent())
                : terms.stream()
                        .flatMap(term -> term.items("matchExpressions").stream())
                        .anyMatch(this::names);
    }

    private boolean names(LiveObject expression) {
        return expression.text("key").filter(HOST::equals).isPresent()
                && expression.text("operator").filter("In"::equals).isPresent()
                && expression.content().get("values") instanceof List<?> hosts
                && hosts.contains(node);
    }

    private LocalVolume named(LiveObject volume) {
        String path = volume.text("spec", "local", "path")
                .or(() -> volume.text("spec", "hostPath", "path"))
                .orElse("");
        return new LocalVolume(
                volume.ref().name(),
                claim(volume),
                volume.text("spec", "capacity", "storage").orElse(""),
                path,
                users(volume)
                        .map(pod -> pod.ref().namespace() + "/" + pod.ref().name())
                        .toList());
    }

    private static String claim(LiveObject volume) {
        return Stream.of("namespace", "name")
                .flatMap(part -> volume.text("spec", "claimRef", part).stream())
                .collect(Collectors.joining("/"));
    }

    private Stream<LiveObject> users(LiveObject volume) {
        String claim = claim(volume);
        return pods.stream()
                .filter(pod -> pod.items("spec", "volumes").stream()
                        .anyMatch(each -> each.text("persistentVolumeClaim", "claimName")
                                .filter(name -> claim.equals(pod.ref().namespace() + "/" + name))
                                .isPresent()));
    }
}

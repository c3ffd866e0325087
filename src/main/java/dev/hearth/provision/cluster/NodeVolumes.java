// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.cluster;

import dev.hearth.domain.cluster.LocalVolume;
import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.KubernetesObjects;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the PersistentVolumes that exist only on one node's disk. These are volumes with affinity to the node, as k3s's
 * local-path storage class creates them, and hostPath volumes without affinity that a pod on the node uses.
 */
public final class NodeVolumes {
    /** k3s sets the kubelet's hostname to the node name. */
    private static final String HOSTNAME_LABEL = "kubernetes.io/hostname";

    private final String node;
    private final List<LiveObject> pods;

    private NodeVolumes(String node, List<LiveObject> pods) {
        this.node = node;
        this.pods = pods;
    }

    public static List<LocalVolume> of(String node, KubernetesObjects objects)
            throws ProblemException, InterruptedException {
        List<LiveObject> volumes = objects.list("v1", "PersistentVolume", "", "");
        if (volumes.isEmpty()) {
            return List.of();
        }
        NodeVolumes finder = new NodeVolumes(
                node,
                objects.list("v1", "Pod", "", "").stream()
                        .filter(pod -> !EvictablePods.isFinished(pod))
                        .toList());
        return volumes.stream().filter(finder::isLocal).map(finder::describe).toList();
    }

    private boolean isLocal(LiveObject volume) {
        List<LiveObject> terms = volume.items("spec", "nodeAffinity", "required", "nodeSelectorTerms");
        return terms.isEmpty()
                ? volume.text("spec", "hostPath", "path").isPresent()
                        && podsUsing(volume)
                                .anyMatch(pod -> pod.text("spec", "nodeName")
                                        .filter(node::equals)
                                        .isPresent())
                : terms.stream()
                        .flatMap(term -> term.items("matchExpressions").stream())
                        .anyMatch(this::selectsNode);
    }

    private boolean selectsNode(LiveObject expression) {
        return expression.text("key").filter(HOSTNAME_LABEL::equals).isPresent()
                && expression.text("operator").filter("In"::equals).isPresent()
                && expression.content().get("values") instanceof List<?> hosts
                && hosts.contains(node);
    }

    private LocalVolume describe(LiveObject volume) {
        String path = volume.text("spec", "local", "path")
                .or(() -> volume.text("spec", "hostPath", "path"))
                .orElse("");
        return new LocalVolume(
                volume.ref().name(),
                claimName(volume),
                volume.text("spec", "capacity", "storage").orElse(""),
                path,
                podsUsing(volume)
                        .map(pod -> pod.ref().namespace() + "/" + pod.ref().name())
                        .toList());
    }

    private static String claimName(LiveObject volume) {
        return Stream.of("namespace", "name")
                .flatMap(part -> volume.text("spec", "claimRef", part).stream())
                .collect(Collectors.joining("/"));
    }

    private Stream<LiveObject> podsUsing(LiveObject volume) {
        String claim = claimName(volume);
        return pods.stream()
                .filter(pod -> pod.items("spec", "volumes").stream()
                        .anyMatch(each -> each.text("persistentVolumeClaim", "claimName")
                                .filter(name -> claim.equals(pod.ref().namespace() + "/" + name))
                                .isPresent()));
    }
}

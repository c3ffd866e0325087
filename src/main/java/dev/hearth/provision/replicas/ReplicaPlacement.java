// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.replicas;

import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.KubernetesObjects;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Where a Deployment's pods run, and where they could run.
 *
 * @param pods the pods that are neither terminating nor finished
 * @param eligibleNodes the Ready nodes whose labels and taints admit the pods
 */
public record ReplicaPlacement(LiveObject deployment, List<LiveObject> pods, List<String> eligibleNodes) {
    /** Taints that a node keeps for a moment after it has become Ready. */
    private static final Set<String> STARTUP_TAINTS =
            Set.of("node.kubernetes.io/not-ready", "node.cloudprovider.kubernetes.io/uninitialized");

    /** Reads the placement, or returns empty if the Deployment does not exist. */
    public static Optional<ReplicaPlacement> read(ObjectRef ref, KubernetesObjects objects)
            throws ProblemException, InterruptedException {
        Optional<LiveObject> deployment =
                objects.get(ref).filter(found -> !found.selector().isEmpty());
        if (deployment.isEmpty()) {
            return Optional.empty();
        }
        List<LiveObject> pods = objects
                .list("v1", "Pod", ref.namespace(), deployment.get().selector())
                .stream()
                .filter(pod -> pod.text("metadata", "deletionTimestamp").isEmpty())
                .filter(pod -> !Set.of("Failed", "Succeeded")
                        .contains(pod.text("status", "phase").orElse("")))
                .toList();
        List<String> nodes = objects.list("v1", "Node", "", "").stream()
                .filter(node -> isEligible(node, deployment.get()))
                .map(node -> node.ref().name())
                .toList();
        return Optional.of(new ReplicaPlacement(deployment.get(), pods, nodes));
    }

    /** Returns whether every replica is ready. The pods are checked too, because the Deployment's status lags. */
    public boolean isSettled() {
        return deployment.rollout().isComplete() && pods.stream().allMatch(ReplicaPlacement::isReady);
    }

    /** Returns the nodes that run a pod, sorted by name. */
    public List<String> nodes() {
        return pods.stream().map(ReplicaPlacement::nodeOf).distinct().sorted().toList();
    }

    public List<LiveObject> podsOn(String node) {
        return pods.stream().filter(pod -> nodeOf(pod).equals(node)).toList();
    }

    /** Returns a pod that shares its node with another replica while an eligible node has none. */
    Optional<LiveObject> findSurplusPod() {
        return nodes().containsAll(eligibleNodes)
                ? Optional.empty()
                : nodes().stream()
                        .map(this::podsOn)
                        .filter(shared -> shared.size() > 1)
                        .map(List::getLast)
                        .findFirst();
    }

    private static String nodeOf(LiveObject pod) {
        return pod.text("spec", "nodeName").orElse("");
    }

    private static boolean isReady(LiveObject object) {
        return object.condition("Ready").filter(LiveObject.Condition::isTrue).isPresent();
    }

    private static boolean isEligible(LiveObject node, LiveObject deployment) {
        List<LiveObject> tolerations = deployment.items("spec", "template", "spec", "tolerations");
        return isReady(node)
                && node.text("spec", "unschedulable").filter("true"::equals).isEmpty()
                && node.stringMap("metadata", "labels")
                        .entrySet()
                        .containsAll(deployment
                                .stringMap("spec", "template", "spec", "nodeSelector")
                                .entrySet())
                && node.items("spec", "taints").stream().allMatch(taint -> isTolerated(taint, tolerations));
    }

    private static boolean isTolerated(LiveObject taint, List<LiveObject> tolerations) {
        String key = taint.text("key").orElse("");
        String effect = taint.text("effect").orElse("");
        return effect.equals("PreferNoSchedule")
                || STARTUP_TAINTS.contains(key)
                || tolerations.stream()
                        .anyMatch(toleration -> toleration
                                        .text("key")
                                        .orElse(key)
                                        .equals(key)
                                && toleration.text("effect").orElse(effect).equals(effect));
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.removal;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.message.MessageKey;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.engine.plan.RetryPolicy;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.provision.cluster.EvictablePods;
import dev.hearth.provision.cluster.NodeObjects;
import dev.hearth.provision.cluster.NodeVolumes;
import dev.hearth.provision.context.ApiFailover;
import dev.hearth.provision.context.StepPorts;
import dev.hearth.provision.step.StepInfos;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Drains the node like {@code kubectl drain}: cordons it and evicts each pod, waiting where a PodDisruptionBudget
 * requires it. A dead node's pods are deleted with its Node, because no kubelet would complete an eviction.
 */
final class DrainNodeStep implements Step {
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);
    private static final int MAX_ATTEMPTS = 60;
    private final ClusterSpec remaining;
    private final NodeSpec departing;
    private final StepPorts ports;

    DrainNodeStep(ClusterSpec remaining, NodeSpec departing, StepPorts ports) {
        this.remaining = remaining;
        this.departing = departing;
        this.ports = ports;
    }

    @Override
    public StepInfo info() {
        return StepInfos.onNodeWithoutLock(
                RemovalStepIds.drain(departing),
                RemovalStepIds.COMPONENT,
                departing,
                new RetryPolicy(
                        LocalizableMessage.verbatim("Pod spec.nodeName=" + departing.name()),
                        Duration.ofSeconds(2),
                        Duration.ofSeconds(30),
                        Duration.ofMinutes(10),
                        1),
                Edge.hard(RemovalStepIds.QUORUM, "quorum"),
                Edge.hard(RemovalStepIds.volumes(departing), "volumes"));
    }

    @Override
    public List<PlannedChange> plannedChanges() {
        return List.of(new PlannedChange(
                PlannedChange.Verb.CHANGE, NodeObjects.node(departing) + " unschedulable", "cluster"));
    }

    @Override
    public ProbeResult probe(StepContext context) throws ProblemException, InterruptedException {
        Optional<LiveObject> node =
                ApiFailover.call(remaining, ports, context, api -> api.objects().get(NodeObjects.node(departing)));
        if (node.isEmpty()) {
            return ProbeResult.satisfied(MessageKey.NOT_FOUND.of(NodeObjects.node(departing)));
        }
        boolean cordoned = isCordoned(node.get());
        EvictablePods pods = pods(context);
        boolean alive = node.get()
                .condition("Ready")
                .filter(LiveObject.Condition::isTrue)
                .isPresent();
        if (cordoned && (pods.pods().isEmpty() || !alive)) {
            return ProbeResult.satisfied(LocalizableMessage.list(
                    MessageKey.NODE_CORDONED.of(
                            NodeObjects.node(departing), pods.pods().size()),
                    alive ? "" : "NotReady"));
        }
        List<PlannedChange> changes = new ArrayList<>(cordoned ? List.of() : plannedChanges());
        if (alive) {
            pods.notTerminating()
                    .forEach(pod -> changes.add(
                            new PlannedChange(PlannedChange.Verb.REMOVE, pod.toString(), departing.name())));
            pods.permanentLosses()
                    .forEach(lost -> changes.add(new PlannedChange(
                            PlannedChange.Verb.REMOVE, MessageKey.PERMANENT_LOSS.of(lost), departing.name())));
        }
        ApiFailover.call(remaining, ports, context, api -> NodeVolumes.of(departing.name(), api.objects()))
                .forEach(volume -> changes.add(new PlannedChange(
                        PlannedChange.Verb.REMOVE,
                        MessageKey.PERMANENT_LOSS.of("PersistentVolume " + volume.title()),
                        departing.name())));
        return new ProbeResult.Needed(MessageKey.PODS_TO_EVICT.of(pods.pods().size(), pods.summary()), changes);
    }

    private static boolean isCordoned(LiveObject node) {
        return node.text("spec", "unschedulable").filter("true"::equals).isPresent();
    }

    @Override
    public void apply(StepContext context) throws ProblemException, InterruptedException {
        LiveObject before = ApiFailover.call(remaining, ports, context, api -> {
            LiveObject node = api.objects().get(NodeObjects.node(departing)).orElseThrow();
            if (!isCordoned(node)) {
                api.objects().cordon(departing.name());
            }
            return node;
        });
        if (before.condition("Ready").filter(LiveObject.Condition::isTrue).isEmpty()) {
            return;
        }
        @Nullable ProblemException blocked = null;
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            blocked = null;
            for (ObjectRef pod : pods(context).notTerminating()) {
                blocked = Optional.ofNullable(evict(pod, context)).orElse(blocked);
            }
            if (blocked == null) {
                return;
            }
            context.reportProgress(
                    (double) attempt / MAX_ATTEMPTS,
                    LocalizableMessage.verbatim(
                            blocked.problem().args() + " " + blocked.problem().detail()));
            context.sleep(RETRY_INTERVAL);
        }
        if (blocked != null) {
            throw blocked.problem().withRetry(RetryHint.AFTER_FIX).asException();
        }
    }

    /**
     * Evicts a pod.
     *
     * @return the error if a PodDisruptionBudget blocked the eviction, otherwise null
     */
    private @Nullable ProblemException evict(ObjectRef pod, StepContext context)
            throws ProblemException, InterruptedException {
        try {
            ApiFailover.call(remaining, ports, context, api -> {
                api.objects().evict(pod);
                return pod;
            });
            context.log(MessageKey.EVICTING.of(pod));
            return null;
        } catch (ProblemException e) {
            if (e.problem().code() != ProblemCode.EVICTION_BLOCKED) {
                throw e;
            }
            return e;
        }
    }

    private EvictablePods pods(StepContext context) throws ProblemException, InterruptedException {
        return ApiFailover.call(remaining, ports, context, api -> EvictablePods.of(departing.name(), api.objects()));
    }
}

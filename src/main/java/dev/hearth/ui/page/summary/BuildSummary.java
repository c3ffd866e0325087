// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.summary;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Quorum;
import dev.hearth.domain.cluster.WellKnownStepIds;
import dev.hearth.domain.message.StepFact;
import dev.hearth.domain.message.StepObservation;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.engine.state.RunState;
import dev.hearth.ui.access.WebUiLinks;
import dev.hearth.ui.members.ClusterMember;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a run verified, read from the evidence of its final steps.
 *
 * @param ready whether the run succeeded; if not, the other fields hold partial results
 * @param verifications the items that the plan verifies, in plan order
 */
record BuildSummary(
        boolean ready,
        ClusterSpec spec,

        List<Verification> verifications,
        WebUiLinks webUis,
        List<ClusterMember> members,
        Duration duration) {

    BuildSummary {
        verifications = List.copyOf(verifications);
        members = List.copyOf(members);
    }

    /** A step's evidence and the time at which it was recorded. */
    record Observation(StepObservation evidence, Instant at) {}

    /**
     * The result for one item.
     *
     * @param observation empty if this run did not verify the item
     */
    record Verification(VerificationItem item, Optional<Observation> observation) {}

    static BuildSummary of(ClusterSpec spec, RunState run) {
        List<ClusterMember> members = new ArrayList<>();
        for (NodeSpec node : spec.nodes()) {
            Map<String, String> conditions = Stream.of(
                            WellKnownStepIds.READY, WellKnownStepIds.JOIN_SERVER, WellKnownStepIds.JOIN_AGENT)
                    .map(step -> findObservation(run, StepId.of(node.name() + "/" + step)))
                    .flatMap(Optional::stream)
                    .flatMap(result -> result.evidence().find(StepFact.NodeConditions.class).stream())
                    .map(StepFact.NodeConditions::conditions)
                    .findFirst()
                    .orElse(Map.of());
            members.add(ClusterMember.of(node, conditions));
        }
        return new BuildSummary(
                run.outcome().equals(Optional.of(RunEvent.Outcome.READY)),
                spec,
                Arrays.stream(VerificationItem.values())
                        .filter(item -> run.step(item.step()).isPresent())
                        .map(item -> new Verification(item, findObservation(run, item.step())))
                        .toList(),
                WebUiLinks.of(spec, run),
                members,
                run.elapsedAt(run.endedAt().or(run::startedAt).orElse(Instant.EPOCH)));
    }

    private static Optional<Observation> findObservation(RunState run, StepId id) {
        return run.step(id)
                .filter(step -> step.status().isReady())
                .flatMap(step -> step.endedAt().map(at -> new Observation(step.evidence(), at)));
    }

    /** Returns the evidence for an item, or empty if this run did not verify the item. */
    Optional<Observation> observationOf(VerificationItem item) {
        return verifications.stream()
                .filter(each -> each.item() == item)
                .findFirst()
                .flatMap(Verification::observation);
    }

    Quorum quorum() {
        return spec.quorum();
    }

    /** Returns the name of the kubeconfig context. */
    String context() {
        return spec.name();
    }
}

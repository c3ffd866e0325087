// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.component.k3s;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.StepOrder;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.provision.common.context.OutputKeys;
import dev.hearth.provision.common.step.DelegatingStep;
import dev.hearth.provision.common.step.RescheduledStep;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Extends {@link ReadCredentialsStep} in a run that starts while the API server is down. Such a run cannot know whether
 * its plan is stale, so it asks as soon as the API server responds.
 */
public final class RecheckPlanStep extends DelegatingStep {
    private final Check check;

    /** Compares the plan with the cluster's record. */
    @FunctionalInterface
    public interface Check {
        Optional<Problem> findRefusal(Secret kubeconfig) throws ProblemException, InterruptedException;
    }

    private RecheckPlanStep(Step credentials, Check check) {
        super(credentials);
        this.check = check;
    }

    /**
     * Adds the check to the plan of an existing cluster.
     *
     * @param waiting the nodes that cannot help to bring the API server back, which get no files before the check
     */
    public static Plan addTo(Plan plan, ClusterSpec spec, List<NodeSpec> waiting, Check check) {
        Set<StepId> postponed = waiting.stream()
                .flatMap(node -> Stream.of(
                        PrepareNodeStep.id(node),
                        UploadK3sStep.id(node),
                        WriteRegistriesStep.id(node),
                        WriteK3sConfigStep.id(node),
                        InstallK3sStep.id(node)))
                .collect(Collectors.toSet());
        return Plan.of(
                plan.steps().stream().map(step -> adapt(step, postponed, check)).toList(),
                spec.order() == StepOrder.KEEP);
    }

    private static Step adapt(Step step, Set<StepId> postponed, Check check) {
        StepInfo info = step.info();
        if (info.id().equals(ReadCredentialsStep.ID)) {
            return new RecheckPlanStep(step, check);
        }
        if (info.id().equals(StartServerStep.ID)) {
            // If the first server is empty, another one leads.
            List<Edge> edges = info.edges().stream()
                    .filter(edge -> !postponed.contains(edge.dependency()))
                    .toList();
            return new RescheduledStep(step, info.withEdges(edges));
        }
        return postponed.contains(info.id())
                ? RescheduledStep.after(Edge.hard(ReadCredentialsStep.ID, "api"), step)
                : step;
    }

    @Override
    public ProbeResult probe(StepContext context) throws ProblemException, InterruptedException {
        ProbeResult result = super.probe(context);
        if (result instanceof ProbeResult.Satisfied ready) {
            Optional<Problem> refusal = check.findRefusal(
                    ready.outputs().find(OutputKeys.KUBECONFIG).orElseThrow());
            if (refusal.isPresent()) {
                return new ProbeResult.Impossible(refusal.get());
            }
        }
        return result;
    }
}

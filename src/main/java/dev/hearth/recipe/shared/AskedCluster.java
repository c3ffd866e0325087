// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.shared;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.Probe;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.port.ClusterObjects;
import java.util.Optional;

/** A cluster that stands, for steps that come before its kubeconfig is handed on. */
public record AskedCluster(ClusterSpec spec, Ports ports) {
    /** What it says; empty when no server of it can be asked. */
    public <T> Optional<T> say(StepContext context, Question<T> question) throws InterruptedException {
        try {
            if (!(new AccessStep(spec, ports).probe(context) instanceof Probe.Satisfied access)) {
                return Optional.empty();
            }
            String server = access.outputs()
                    .find(Keys.STANDING)
                    .orElseThrow()
                    .lead()
                    .address()
                    .toString();
            return question.to(ports.apis()
                    .open(server, access.outputs().find(Keys.KUBECONFIG).orElseThrow())
                    .objects());
        } catch (ProblemException e) {
            return Optional.empty();
        }
    }

    /** One or more calls. */
    @FunctionalInterface
    public interface Question<T> {
        Optional<T> to(ClusterObjects objects) throws ProblemException, InterruptedException;
    }
}

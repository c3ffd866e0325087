// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.certmanager;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.manifest.CertManager;
import dev.hearth.port.ClusterObjects;
import dev.hearth.port.LiveObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Challenges that were deleted, and wait until cert-manager has taken their record away at the DNS provider. While one
 * does, no other for the same name is taken up (cert-manager, acmechallenges/scheduler), and after each failure
 * cert-manager waits longer until it tries again.
 */
final class EndingChallenges {
    private static final String MARK = "hearth.dev/again";
    private static final Duration BETWEEN = Duration.ofSeconds(1);
    /** As long as a provider may take for a change. */
    private static final int TIMES = 60;

    private EndingChallenges() {}

    static List<LiveObject> in(String namespace, ClusterObjects objects) throws ProblemException, InterruptedException {
        return objects.list(CertManager.ACME_API, "Challenge", namespace, "").stream()
                .filter(challenge ->
                        challenge.text("metadata", "deletionTimestamp").isPresent())
                .toList();
    }

    /**
     * Has cert-manager try again now, as it does after any change of an object, and waits until it has: what it says
     * after that is the truth.
     */
    static void hurry(Wanted wanted, ClusterObjects objects, StepContext context)
            throws ProblemException, InterruptedException {
        String namespace = wanted.certificate().namespace();
        List<LiveObject> before = in(namespace, objects).stream()
                .filter(challenge -> !AbandonedChallenges.has(challenge, wanted))
                .toList();
        for (LiveObject challenge : before) {
            context.log("try again to clean up " + challenge.ref());
            try {
                objects.annotate(challenge.ref(), Map.of(MARK, context.now().toString()));
            } catch (ProblemException e) {
                if (objects.get(challenge.ref()).isPresent()) {
                    throw e;
                }
            }
        }
        List<String> said = reasons(before);
        for (int i = 0;
                i < TIMES
                        && !said.isEmpty()
                        && reasons(in(namespace, objects)).stream().anyMatch(said::contains);
                i++) {
            context.pause(BETWEEN);
        }
    }

    private static List<String> reasons(List<LiveObject> challenges) {
        return challenges.stream()
                .map(challenge ->
                        challenge.uid() + challenge.text("status", "reason").orElse(""))
                .toList();
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.certmanager;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.manifest.AcmeIssuers;
import dev.hearth.manifest.CertManager;
import dev.hearth.port.ClusterObjects;
import dev.hearth.port.LiveObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Challenges that began with another provider: the credential to clean up after them has been replaced. An order that
 * goes on may make its challenge anew, from an issuer that still is as before, and cert-manager takes up the oldest: so
 * the wanted one has to be there first.
 */
final class AbandonedChallenges {
    /** Those of Hearth: what others ask for is theirs. */
    private static final Set<String> ISSUERS = Set.of(AcmeIssuers.STAGING.name(), AcmeIssuers.PRODUCTION.name());

    private static final Duration BETWEEN = Duration.ofSeconds(1);
    private static final int TIMES = 60;

    private AbandonedChallenges() {}

    static void end(Wanted wanted, ClusterObjects objects, StepContext context)
            throws ProblemException, InterruptedException {
        if (all(wanted, objects).stream().noneMatch(challenge -> has(challenge, wanted))) {
            return;
        }
        for (int i = 0;
                i < TIMES && all(wanted, objects).stream().noneMatch(challenge -> begun(challenge, wanted));
                i++) {
            context.pause(BETWEEN);
        }
        // times of creation are whole seconds
        context.pause(BETWEEN);
        for (LiveObject challenge :
                all(wanted, objects).stream().filter(each -> has(each, wanted)).toList()) {
            context.log("TXT record of another provider may remain: " + challenge.ref());
            objects.deleteAtOnce(challenge.ref());
        }
    }

    static boolean has(LiveObject challenge, Wanted wanted) {
        Object solver = challenge.content().get("spec") instanceof Map<?, ?> spec ? spec.get("solver") : null;
        return ISSUERS.contains(issuer(challenge))
                && wanted.solver().filter(ours -> !ours.equals(solver)).isPresent();
    }

    private static boolean begun(LiveObject challenge, Wanted wanted) {
        return wanted.issuer().name().equals(issuer(challenge))
                && challenge.text("metadata", "deletionTimestamp").isEmpty()
                && !has(challenge, wanted);
    }

    private static List<LiveObject> all(Wanted wanted, ClusterObjects objects)
            throws ProblemException, InterruptedException {
        return objects.list(
                CertManager.ACME_API, "Challenge", wanted.certificate().namespace(), "");
    }

    private static String issuer(LiveObject challenge) {
        return challenge.text("spec", "issuerRef", "name").orElse("");
    }
}

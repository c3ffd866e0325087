// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.recovery;

import dev.hearth.domain.platform.RecoverySpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.plan.Probe;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.manifest.SealedSecrets;
import dev.hearth.recipe.shared.AskedCluster;
import dev.hearth.recipe.shared.Keys;
import dev.hearth.recipe.shared.Kit;
import dev.hearth.recipe.shared.Safe;
import dev.hearth.recipe.shared.Standing;
import dev.hearth.recipe.shared.WrappedStep;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Finds out where the cluster stands. Where one is to begin, the kits of its plan are opened too: the steps that need
 * them come when the servers run, and a kit that is there already is of a cluster that was before. Without a passphrase
 * none could be written then, nor where a cluster was begun and its first kit is still to come.
 */
final class KitBeforeStep extends WrappedStep {
    private final AskedCluster cluster;
    private final RecoverySpec recovery;
    private final Safe safe;

    KitBeforeStep(Step standing, AskedCluster cluster, RecoverySpec recovery, Safe safe) {
        super(standing);
        this.cluster = cluster;
        this.recovery = recovery;
        this.safe = safe;
    }

    @Override
    public Probe probe(StepContext context) throws ProblemException, InterruptedException {
        Probe found = super.probe(context);
        Optional<Standing> standing =
                found instanceof Probe.Satisfied satisfied ? satisfied.outputs().find(Keys.STANDING) : Optional.empty();
        if (standing.filter(Standing::begun).isPresent()
                && !safe.kits().exists(Path.of(recovery.file()))
                && unsealed(context)) {
            passphrase();
        }
        return standing.filter(some -> !some.begun()).isPresent()
                ? against().<Probe>map(Probe.Impossible::new).orElse(found)
                : found;
    }

    /** With Sealed Secrets in the cluster its kit has been written, and may be on another computer. */
    private boolean unsealed(StepContext context) throws InterruptedException {
        return cluster.say(
                        context,
                        objects -> Optional.of(
                                objects.get(SealedSecrets.CONTROLLER).isEmpty()))
                .orElse(false);
    }

    private void passphrase() throws ProblemException {
        Kit.passphrase(Path.of(recovery.file()), SecretRef.recoveryPassphrase(), safe.secrets());
    }

    private Optional<Problem> against() throws ProblemException, InterruptedException {
        passphrase();
        String restore = recovery.restore();
        if (restore != null) {
            return Kit.open(Path.of(restore), SecretRef.restorePassphrase(), safe)
                            .isPresent()
                    ? Optional.empty()
                    : Optional.of(Problem.blocking(ProblemCode.KIT_MISSING, Map.of("path", restore)));
        }
        return Kit.open(Path.of(recovery.file()), SecretRef.recoveryPassphrase(), safe)
                .map(kit -> Problem.blocking(ProblemCode.KIT_OF_OTHER_CLUSTER, Map.of("path", recovery.file())));
    }
}

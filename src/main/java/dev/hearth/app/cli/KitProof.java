// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app.cli;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.recipe.shared.Kit;
import dev.hearth.ui.Workbench;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Opens the recovery kit before anything is changed: a run comes to it last, and may know the file and never try the
 * passphrase. Where a node joins, the plan is written into it anew, and that needs a passphrase.
 */
record KitProof(Workbench bench, ClusterSpec spec) {
    /** @param coming what becomes the cluster's plan */
    Optional<Problem> against(ClusterDraft coming) throws InterruptedException {
        PlatformSpec platform = spec.platform();
        boolean given = bench.secrets()
                .find(SecretRef.recoveryPassphrase())
                .filter(secret -> !secret.isEmpty())
                .isPresent();
        if (platform == null || (!given && joinsNobody(coming))) {
            return Optional.empty();
        }
        Path kit = Path.of(platform.recovery().file());
        try {
            Secret passphrase = Kit.passphrase(kit, SecretRef.recoveryPassphrase(), bench.secrets());
            var _ = bench.kits().read(kit, passphrase);
            return Optional.empty();
        } catch (ProblemException e) {
            return Optional.of(e.problem());
        }
    }

    /** Then the machines come first, and the kit's own step tells. */
    private boolean joinsNobody(ClusterDraft coming) {
        try {
            List<String> before = bench.clusters().load(spec.name()).nodes().stream()
                    .map(node -> node.name().strip())
                    .toList();
            return coming.nodes().stream()
                    .allMatch(node -> before.contains(node.name().strip()));
        } catch (ProblemException e) {
            return false;
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.provision.recovery.OpenedRecoveryKit;
import dev.hearth.ui.Workbench;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Opens the recovery kit before anything is changed.
 *
 * <p>A run reaches the kit last, and may recognize the file without trying the passphrase. Adding a node rewrites the
 * plan in the kit, which requires the passphrase.
 */
record RecoveryKitPrecheck(Workbench workbench, ClusterSpec spec) {
    /**
     * Returns the problem that prevents opening the kit, if any.
     *
     * @param newPlan the plan that is about to be applied
     */
    Optional<Problem> findProblem(ClusterDraft newPlan) throws InterruptedException {
        PlatformSpec platform = spec.platform();
        boolean hasPassphrase = workbench
                .secrets()
                .find(SecretRef.recoveryPassphrase())
                .filter(secret -> !secret.isEmpty())
                .isPresent();
        if (platform == null || (!hasPassphrase && addsNoNodes(newPlan))) {
            return Optional.empty();
        }
        Path kit = Path.of(platform.recovery().file());
        try {
            Secret passphrase =
                    OpenedRecoveryKit.requirePassphrase(kit, SecretRef.recoveryPassphrase(), workbench.secrets());
            var _ = workbench.recoveryKits().readFiles(kit, passphrase);
            return Optional.empty();
        } catch (ProblemException e) {
            return Optional.of(e.problem());
        }
    }

    /**
     * Returns whether the plan adds no nodes. In that case the nodes take priority, and the kit's own step reports a
     * missing passphrase.
     */
    private boolean addsNoNodes(ClusterDraft newPlan) {
        try {
            List<String> existingNodes = workbench.clusters().load(spec.name()).nodes().stream()
                    .map(node -> node.name().strip())
                    .toList();
            return newPlan.nodes().stream()
                    .allMatch(node -> existingNodes.contains(node.name().strip()));
        } catch (ProblemException e) {
            return false;
        }
    }
}

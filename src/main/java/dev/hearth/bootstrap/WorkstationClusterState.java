// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.provision.removal.LocalClusterState;
import dev.hearth.ui.Workbench;
import java.util.ArrayList;
import java.util.List;

/**
 * The state that a cluster leaves on the workstation: the date of its last successful run, which the welcome page uses
 * to recognize a built cluster, and the kubeconfig in its folder.
 */
record WorkstationClusterState(Workbench workbench, String cluster) implements LocalClusterState {
    @Override
    public List<String> remaining() throws ProblemException {
        List<String> remaining = new ArrayList<>();
        if (workbench.clusters().list().stream()
                .anyMatch(
                        saved -> saved.name().equals(cluster) && saved.builtAt().isPresent())) {
            remaining.add("built");
        }
        if (hasKubeconfig()) {
            remaining.add(workbench.kubeconfig(cluster).toString());
        }
        return remaining;
    }

    @Override
    public void clear() throws ProblemException {
        workbench.clusters().markRemoved(cluster);
        workbench.kubeconfigs().delete(workbench.kubeconfig(cluster));
    }

    private boolean hasKubeconfig() throws ProblemException {
        try {
            workbench.kubeconfigs().load(workbench.kubeconfig(cluster));
            return true;
        } catch (ProblemException e) {
            if (e.problem().code() != ProblemCode.KUBECONFIG_UNREADABLE) {
                throw e;
            }
            return false;
        }
    }
}

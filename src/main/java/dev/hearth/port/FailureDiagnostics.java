// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.Problem;
import java.util.List;

/** Searches the current state of the machines for the cause of a failure. It changes nothing. */
public interface FailureDiagnostics {
    /**
     * Inspects the machines. An unreachable node is part of the result and never causes an exception.
     *
     * @param failures the failures so far; if all of them already name their cause, no machine is contacted
     */
    Observations inspect(ClusterSpec spec, List<Failure> failures) throws InterruptedException;

    /** The results of an inspection, which can be matched against any failure. */
    @FunctionalInterface
    interface Observations {
        /**
         * Returns the findings that would explain the failure, most likely first. The list is empty if there are none.
         */
        List<Preflight.Finding> findCauses(Failure failure);
    }

    /**
     * A failed step.
     *
     * @param component the step's component
     * @param node the node that it worked on; empty for the cluster
     */
    record Failure(Problem problem, String component, String node) {}
}

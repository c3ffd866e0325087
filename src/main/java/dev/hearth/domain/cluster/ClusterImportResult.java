// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.cluster;

import dev.hearth.domain.problem.Problem;
import java.util.List;

/**
 * The result of importing an existing cluster as a plan.
 *
 * @param draft the plan, with all nodes marked as adopted unless Hearth built the cluster; a field is empty if no value
 *     was found
 * @param unmanaged descriptions of other things found in the cluster, which Hearth does not manage
 * @param problems values missing from the plan, and operations that this cluster does not support
 */
public record ClusterImportResult(ClusterDraft draft, List<String> unmanaged, List<Problem> problems) {
    public ClusterImportResult {
        unmanaged = List.copyOf(unmanaged);
        problems = List.copyOf(problems);
    }

    /** Returns whether Hearth built the cluster and may therefore change it. */
    public boolean isCreatedByHearth() {
        return draft.nodes().stream().allMatch(node -> node.adopted().isEmpty());
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.componentgraph;

import dev.hearth.domain.component.ComponentId;
import dev.hearth.domain.component.ComponentInfo;
import dev.hearth.domain.message.EnumIds;
import dev.hearth.domain.problem.Problem;
import java.util.List;
import java.util.Optional;

/**
 * Everything that the graph and its pane show about one component.
 *
 * @param version empty if it is unknown
 * @param keyFigure the one fact shown on the card; may be empty
 * @param progress the share of its steps that a run has completed, from 0 to 1
 * @param drift empty on pages that do not report drift
 * @param nodes the cluster's nodes for k3s, otherwise empty
 * @param problems the problems that a health check or a dry run found
 * @param warnings risks that a health check found, which do not change the state
 * @param notChecked the health checks that were not possible
 * @param pendingSteps the titles of the steps that a dry run found to have work to do
 */
public record ComponentCard(
        ComponentInfo info,
        ComponentState state,
        String version,
        String keyFigure,
        double progress,
        Optional<Drift> drift,
        List<NodeRow> nodes,
        List<Problem> problems,
        List<Problem> warnings,
        List<String> notChecked,
        List<String> pendingSteps) {
    public ComponentCard {
        // Some projects omit the "v" in image tags or release names, but a version should look the same on every page.
        version = version.matches("\\d+\\..*") ? "v" + version : version;
        nodes = List.copyOf(nodes);
        problems = List.copyOf(problems);
        warnings = List.copyOf(warnings);
        notChecked = List.copyOf(notChecked);
        pendingSteps = List.copyOf(pendingSteps);
    }

    public ComponentId id() {
        return info.id();
    }

    /** Whether the component matches the plan. */
    public enum Drift {
        IN_SYNC,
        DRIFTED,
        NOT_CHECKED;

        String textKey() {
            return "components.drift." + EnumIds.of(this);
        }
    }

    /** A node on the k3s card. */
    public record NodeRow(String name, ComponentState state) {}
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.component;

import java.util.List;

/**
 * Describes a component of one cluster.
 *
 * @param version the version that the plan installs, which may differ from the running one
 */
public record ComponentInfo(
        ComponentId id, String version, List<ComponentDependency> dependencies, List<WorkloadSelector> workloads) {
    public ComponentInfo {
        dependencies = List.copyOf(dependencies);
        workloads = List.copyOf(workloads);
    }
}

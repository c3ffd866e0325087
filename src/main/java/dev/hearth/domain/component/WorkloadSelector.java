// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.component;

import dev.hearth.domain.kubernetes.ObjectRef;
import org.jspecify.annotations.Nullable;

/**
 * Selects Deployments, StatefulSets and DaemonSets that belong to a component.
 *
 * @param name null to select every workload in the namespace
 * @param essential whether a workload that is scaled to zero counts as not ready; otherwise it is ignored
 * @param spread whether the replicas should run on different nodes
 */
public record WorkloadSelector(String namespace, @Nullable String name, boolean essential, boolean spread) {
    /** Selects all workloads in a namespace that only this component uses. */
    public static WorkloadSelector allIn(String namespace) {
        return new WorkloadSelector(namespace, null, false, false);
    }

    /** Selects a workload without which the component does not work. */
    public static WorkloadSelector essential(String namespace, String name) {
        return new WorkloadSelector(namespace, name, true, false);
    }

    /** Selects an essential workload that must keep running when one node fails. */
    public static WorkloadSelector redundant(String namespace, String name) {
        return new WorkloadSelector(namespace, name, true, true);
    }

    /** Selects a workload that users may turn off by scaling it to zero. */
    public static WorkloadSelector optional(String namespace, String name) {
        return new WorkloadSelector(namespace, name, false, false);
    }

    public boolean matches(ObjectRef workload) {
        return workload.namespace().equals(namespace) && (name == null || name.equals(workload.name()));
    }
}

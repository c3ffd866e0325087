// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.plan;

/** A named lock that only one step at a time may hold, from before its first probe until it is verified. */
public record StepLock(String name) {
    /**
     * Lets only one server join or leave at a time, because etcd accepts only one learner at a time (docs/facts.md,
     * k3s: joining).
     */
    public static final StepLock CLUSTER_MEMBERSHIP = new StepLock("cluster/membership");

    /** Allows only one restart at a time, of either k3s on a node or the machine itself. */
    public static final StepLock RESTART = new StepLock("cluster/restart");

    public static StepLock node(String node) {
        return new StepLock("node/" + node);
    }
}

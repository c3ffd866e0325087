// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

/** The kubelet drop-in that allows cgroup v1, which Kubernetes 1.35 and later refuse by default (KEP-5573). */
public final class CgroupV1OptOut {
    public static final String PATH = K3sPaths.DATA + "/agent/etc/kubelet.conf.d/50-hearth-cgroup-v1.conf";
    public static final String CONTENT = """
            # Written by Hearth: allows the kubelet to run with cgroup v1
            apiVersion: kubelet.config.k8s.io/v1beta1
            kind: KubeletConfiguration
            failCgroupV1: false
            """;

    private CgroupV1OptOut() {}

    /** Returns whether the node uses cgroup v1, has no opt-out, and has no running k3s that proves it needs none. */
    public static boolean isNeeded(NodeFacts facts) {
        return facts.raw().all("os.cgroup").contains("v1")
                && facts.raw().first("os.cgroup-v1").isEmpty()
                && !facts.k3s().active();
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.K3sVersion;
import dev.hearth.domain.secret.Secret;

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

    /** Returns whether the kubelet of this version refuses cgroup v1. An unknown version counts as a current one. */
    public static boolean isRequiredBy(String k3sVersion) {
        return K3sVersion.parse(k3sVersion)
                .map(version -> version.major() > 1 || version.minor() >= 35)
                .orElse(true);
    }

    /** Returns whether the node uses cgroup v1 and has neither this drop-in nor an opt-out of its own. */
    public static boolean isMissing(NodeFacts facts, NodeClient shell) throws ProblemException, InterruptedException {
        return facts.raw().all("os.cgroup").contains("v1")
                && facts.raw().first("os.cgroup-v1").isEmpty()
                && shell.readFile(PATH).isEmpty();
    }

    public static void write(NodeClient shell) throws ProblemException, InterruptedException {
        shell.writeFile(PATH, "0600", Secret.of(CONTENT));
    }
}

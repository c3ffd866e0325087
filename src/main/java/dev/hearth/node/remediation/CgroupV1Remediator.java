// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node.remediation;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.message.MessageKey;
import dev.hearth.domain.secret.Secret;
import dev.hearth.node.K3sPaths;
import dev.hearth.node.NodeCommands;
import dev.hearth.node.ScriptOutput;
import java.util.List;

/** Writes the kubelet drop-in that allows cgroup v1, which Kubernetes 1.35 and later refuse by default (KEP-5573). */
final class CgroupV1Remediator implements Remediator {
    private static final String DROP_IN = """
            # Written by Hearth: allows the kubelet to run with cgroup v1
            apiVersion: kubelet.config.k8s.io/v1beta1
            kind: KubeletConfiguration
            failCgroupV1: false
            """;

    @Override
    public RemediationStatus evaluate(ClusterSpec spec, NodeSpec node, ScriptOutput output) {
        if (output.first("cgroup.v1").isEmpty()) {
            return new RemediationStatus.NotNeeded(MessageKey.CGROUP_VERSION_ACCEPTED.of());
        }
        return new RemediationStatus.Needed(
                LocalizableMessage.verbatim("cgroup v1"),
                List.of(new RemediationStatus.Action(
                        NodeCommands.writeFile(K3sPaths.CGROUP_V1_OPT_OUT, "0600", Secret.of(DROP_IN)),
                        K3sPaths.CGROUP_V1_OPT_OUT + ": failCgroupV1: false")));
    }
}

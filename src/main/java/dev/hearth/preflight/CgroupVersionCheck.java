// SPDX-License-Identifier: Apache-2.0
package dev.hearth.preflight;

import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.node.CgroupV1OptOut;
import dev.hearth.port.Preflight.Finding;
import java.util.List;
import java.util.Optional;

/**
 * Reports cgroup v1, on which the kubelet of Kubernetes 1.35 and later does not start by default (KEP-5573). The
 * finding does not stop a build, because the build writes the opt-out.
 */
final class CgroupVersionCheck {
    private CgroupVersionCheck() {}

    /**
     * Returns a finding for each node that uses cgroup v1.
     *
     * @param k3sVersion the version that new nodes get; if it is unknown, a current one is assumed
     */
    static List<Finding> run(List<SurveyedNode> nodes, Optional<String> k3sVersion) {
        boolean refused = CgroupV1OptOut.isRequiredBy(k3sVersion.orElse(""));
        NodeCheck check = NodeCheck.forNewNodes(
                "os.cgroupv1",
                node -> refused && node.survey().first("os.cgroup-v1").isEmpty()
                        ? CheckResult.info(ProblemCode.PREFLIGHT_CGROUP_V1, "cgroup v1")
                        : CheckResult.ok("cgroup v1"));
        return nodes.stream()
                .filter(CgroupVersionCheck::usesV1)
                .map(node -> node.evaluate(check))
                .toList();
    }

    static boolean usesV1(SurveyedNode node) {
        return node.survey().all("os.cgroup").contains("v1");
    }
}

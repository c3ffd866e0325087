// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node.remediation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.node.K3sPaths;
import dev.hearth.node.ScriptOutput;
import java.util.List;
import org.junit.jupiter.api.Test;

class CgroupV1RemediatorTest {
    @Test
    void writesKubeletDropInOnlyWhileCgroupV1IsRefused() throws ProblemException {
        assertEquals(
                List.of(K3sPaths.CGROUP_V1_OPT_OUT + ": failCgroupV1: false"),
                assertInstanceOf(RemediationStatus.Needed.class, evaluate("cgroup.v1=refused\n"))
                        .descriptions());
        assertInstanceOf(RemediationStatus.NotNeeded.class, evaluate(""));
    }

    private static RemediationStatus evaluate(String lines) throws ProblemException {
        ClusterSpec spec = RemediatorTest.spec();
        return new CgroupV1Remediator()
                .evaluate(spec, spec.firstServer(), ScriptOutput.parse("node1", "survey=1\n" + lines + "end=ok\n"));
    }
}

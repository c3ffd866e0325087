// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.CommandResult;
import dev.hearth.port.RemoteHost;
import dev.hearth.simulator.fixture.ClusterSpecs;
import dev.hearth.simulator.fixture.RecordingRemoteHosts;
import dev.hearth.simulator.fixture.StepFixture;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeClientTest {
    private static Problem problemFor(String stderr) throws Exception {
        RecordingRemoteHosts hosts = StepFixture.withEmptyNodes().hosts;
        hosts.stub("write-file", new CommandResult(1, "", stderr));
        RemoteHost host =
                hosts.connect(ClusterSpecs.servers(2).nodes().getLast().access());
        return assertThrows(
                        ProblemException.class,
                        () -> new NodeClient("node2", host).writeFile("/etc/x", "0600", Secret.of("a")))
                .problem();
    }

    @Test
    void reportsFullDiskWithNodeAndStderr() throws Exception {
        Problem full = problemFor("cat: write error: No space left on device\n");
        assertEquals(ProblemCode.NODE_DISK_FULL, full.code());
        assertEquals(Map.of("host", "node2", "command", "write-file"), full.args());
        assertEquals("cat: write error: No space left on device", full.detail());
    }

    @Test
    void reportsOtherFailuresWithExitCode() throws Exception {
        Problem failed = problemFor("mv: cannot move\n");
        assertEquals(ProblemCode.COMMAND_FAILED, failed.code());
        assertEquals("1", failed.args().get("code"));
    }
}

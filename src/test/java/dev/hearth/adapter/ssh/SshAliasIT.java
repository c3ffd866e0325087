// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.ProblemCode;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

class SshAliasIT extends AbstractSshTest {
    @Test
    void connectsToHostNameOfAlias() throws Exception {
        SshAccess direct = startServer().access(BY_PASSWORD);
        writeConfig("Host pi\n  HostName " + direct.host());
        SshAccess alias = new SshAccess("pi", direct.port(), direct.user(), BY_PASSWORD, null, null);

        pinAndConnect(alias);

        assertTrue(ssh.isConnected(alias));
    }

    @Test
    void namesSkippedMatchLineWhenNoAgentIsFound() throws Exception {
        SshAccess access = startServer().access(new SshAccess.Login.Agent());
        writeConfig("Match host * exec \"test -z $SSH_TTY\"\n  IdentityAgent ~/agent.sock");

        assertEquals(
                "Match host * exec \"test -z $SSH_TTY\"",
                assertProblem(ProblemCode.SSH_AGENT_MISSING, () -> pinAndConnect(access))
                        .args()
                        .get("found"));
    }

    private void writeConfig(String text) throws Exception {
        Files.writeString(Files.createDirectories(folder.resolve(".ssh")).resolve("config"), text);
    }
}

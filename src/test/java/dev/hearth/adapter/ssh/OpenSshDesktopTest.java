// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.ssh.SshHost;
import dev.hearth.port.DesktopSsh;
import dev.hearth.port.DesktopSsh.AgentKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenSshDesktopTest {
    @TempDir
    private Path home;

    @Test
    void includedFilesAreReadInTheirOrderBesideTheConfiguration() throws IOException, ProblemException {
        Path folder = Files.createDirectories(home.resolve(".ssh/conf.d/inner")).getParent();
        Files.writeString(folder.resolve("20-b"), "Host b\n");
        Files.writeString(folder.resolve("10-a"), "Host a\n  HostName 192.168.1.11\n");
        Files.writeString(folder.resolve(".hidden"), "Host hidden\n");
        Files.writeString(home.resolve("other"), "Host c\n");
        Files.writeString(home.resolve(".ssh/config"), "Include conf.d/* ~/other /no/such/*/file\nHost d\n");
        assertEquals(
                List.of("a", "b", "c", "d"),
                desktop().configured().hosts().stream().map(SshHost::alias).toList());
    }

    @Test
    void ofSeveralKeysTheOneThatIsThereIsTaken() throws IOException, ProblemException {
        Files.createDirectories(home.resolve(".ssh"));
        Files.writeString(home.resolve(".ssh/new"), "");
        Files.writeString(
                home.resolve(".ssh/config"),
                "Host a\n  IdentityFile ~/.ssh/lost\n  IdentityFile %d/.ssh/new\nMatch exec true\n  Port 1\n");
        assertEquals(
                new DesktopSsh.Configured(
                        List.of(new SshHost("a", "a", "", "", "~/.ssh/new", "", false)), List.of("Match exec true")),
                desktop().configured());
    }

    @Test
    void whoHasNoConfigurationHasNoMachinesInItAndNoAgentHasNoKeys() throws ProblemException {
        assertEquals(DesktopSsh.Configured.NOTHING, desktop().configured());
        assertEquals(Optional.empty(), desktop().agentKeys());
    }

    @Test
    void aConfigurationThatIsAFolderIsSaid() throws IOException {
        Files.createDirectories(home.resolve(".ssh/config"));
        assertEquals(
                ProblemCode.SSH_CONFIG_UNREADABLE,
                assertThrows(ProblemException.class, () -> desktop().configured())
                        .problem()
                        .code());
    }

    @Test
    void aConfigurationThatIncludesItselfIsSaid() throws IOException {
        Files.createDirectories(home.resolve(".ssh"));
        Files.writeString(home.resolve(".ssh/config"), "Include config config\n");
        assertEquals(
                "endless",
                assertThrows(ProblemException.class, () -> desktop().configured())
                        .problem()
                        .args()
                        .get("code"));
    }

    @Test
    void theKeysOfTheAgentAreListedAsSshKeygenWouldShowThem() throws IOException {
        Path socket = home.resolve("agent");
        try (TestAgent agent = new TestAgent(socket, List.of(TestKeys.RSA))) {
            AgentKey key = new OpenSshDesktop(home, Agents.at(socket))
                    .agentKeys()
                    .orElseThrow()
                    .getFirst();
            assertEquals("ssh-rsa", key.kind());
            assertEquals(KeyUtils.getFingerPrint(TestKeys.RSA.getPublic()), key.fingerprint());
        }
    }

    @Test
    void theAgentThatTheConfigurationNamesIsAskedBeforeThatOfTheEnvironment() throws IOException {
        Path own = home.resolve("own agent");
        Path other = home.resolve("other");
        Files.createDirectories(home.resolve(".ssh"));
        Files.writeString(
                home.resolve(".ssh/config"),
                "Host github.com\n  IdentityAgent ~/none\nHost *\n  IdentityAgent \"~/own agent\"\n");
        OpenSshDesktop desktop = new OpenSshDesktop(home, Agents.ofThisDesktop(home, other.toString()));
        try (TestAgent usual = new TestAgent(other, List.of())) {
            assertEquals(Optional.of(List.of()), desktop.agentKeys());
            try (TestAgent named = new TestAgent(own, List.of(TestKeys.RSA))) {
                assertEquals(1, desktop.agentKeys().orElseThrow().size());
            }
        }
    }

    private OpenSshDesktop desktop() {
        return new OpenSshDesktop(home, Optional::empty);
    }
}

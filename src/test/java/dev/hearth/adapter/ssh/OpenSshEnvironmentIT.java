// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.ssh.SshHost;
import dev.hearth.port.LocalSshSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenSshEnvironmentIT {
    @TempDir
    private Path home;

    @Test
    void readsIncludedFilesInOrder() throws IOException, ProblemException {
        Path folder = Files.createDirectories(home.resolve(".ssh/conf.d/inner")).getParent();
        Files.writeString(folder.resolve("20-b"), "Host b\n");
        Files.writeString(folder.resolve("10-a"), "Host a\n  HostName 192.168.1.11\n");
        Files.writeString(folder.resolve(".hidden"), "Host hidden\n");
        Files.writeString(home.resolve("other"), "Host c\n");
        Files.writeString(home.resolve(".ssh/config"), "Include conf.d/* ~/other /no/such/*/file\nHost d\n");
        assertEquals(
                List.of("a", "b", "c", "d"),
                newEnvironment().readConfig().hosts().stream()
                        .map(SshHost::alias)
                        .toList());
    }

    @Test
    void picksIdentityFileThatExists() throws IOException, ProblemException {
        Files.createDirectories(home.resolve(".ssh"));
        Files.writeString(home.resolve(".ssh/new"), "");
        Files.writeString(
                home.resolve(".ssh/config"),
                "Host a\n  IdentityFile ~/.ssh/lost\n  IdentityFile %d/.ssh/new\nMatch exec true\n  Port 1\n");
        assertEquals(
                new LocalSshSettings.ConfiguredHosts(
                        List.of(new SshHost("a", "a", "", "", "~/.ssh/new", "", false)), List.of("Match exec true")),
                newEnvironment().readConfig());
    }

    @Test
    void returnsNothingWithoutConfigOrAgent() throws ProblemException {
        assertEquals(LocalSshSettings.ConfiguredHosts.EMPTY, newEnvironment().readConfig());
        assertFalse(newEnvironment().hasAgentKey());
    }

    @Test
    void reportsConfigThatIsFolder() throws IOException {
        Files.createDirectories(home.resolve(".ssh/config"));
        assertEquals(
                ProblemCode.SSH_CONFIG_UNREADABLE,
                assertThrows(ProblemException.class, () -> newEnvironment().readConfig())
                        .problem()
                        .code());
    }

    @Test
    void reportsRecursiveInclude() throws IOException {
        Files.createDirectories(home.resolve(".ssh"));
        Files.writeString(home.resolve(".ssh/config"), "Include config config\n");
        assertEquals(
                "endless",
                assertThrows(ProblemException.class, () -> newEnvironment().readConfig())
                        .problem()
                        .args()
                        .get("code"));
    }

    @Test
    void findsKeyInAgent() throws IOException {
        Path socket = home.resolve("agent");
        try (var _ = new FakeSshAgent(socket, List.of(SshTestKeys.RSA))) {
            assertTrue(new OpenSshEnvironment(home, SshAgentLocator.forSocket(socket)).hasAgentKey());
        }
    }

    @Test
    void prefersIdentityAgentOverSshAuthSock() throws IOException {
        Path configuredSocket = home.resolve("own agent");
        Path environmentSocket = home.resolve("other");
        Files.createDirectories(home.resolve(".ssh"));
        Files.writeString(
                home.resolve(".ssh/config"),
                "Host github.com\n  IdentityAgent ~/none\nHost *\n  IdentityAgent \"~/own agent\"\n");
        OpenSshEnvironment environment =
                new OpenSshEnvironment(home, SshAgentLocator.forWorkstation(home, environmentSocket.toString()));
        try (var _ = new FakeSshAgent(environmentSocket, List.of())) {
            assertFalse(environment.hasAgentKey());
            try (var _ = new FakeSshAgent(configuredSocket, List.of(SshTestKeys.RSA))) {
                assertTrue(environment.hasAgentKey());
            }
        }
    }

    private OpenSshEnvironment newEnvironment() {
        return new OpenSshEnvironment(home, Optional::empty);
    }
}

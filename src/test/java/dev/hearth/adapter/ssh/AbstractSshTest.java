// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.RemoteHost;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Base class that provides an SSH server, a client and a temporary folder for each test. */
abstract class AbstractSshTest {
    static final SecretRef PASSWORD = SecretRef.sshPassword("node1");
    static final SecretRef SUDO = SecretRef.sudoPassword("node1");
    static final SecretRef PASSPHRASE = SecretRef.keyPassphrase("node1");
    static final SshAccess.Login BY_PASSWORD = new SshAccess.Login.Password(PASSWORD);

    /** Sends keep-alives often, but tolerates a server that stalls for 30 s on a loaded machine. */
    static final SshSettings FAST_SETTINGS = settings(100);
    /** Gives up on a silent server within a second. Only for tests that expect a lost connection. */
    static final SshSettings IMPATIENT_SETTINGS = settings(2);

    @TempDir
    Path folder;

    final EmptySecretStore secrets = new EmptySecretStore();
    private final List<AutoCloseable> resources = new ArrayList<>();
    JschRemoteHosts ssh;

    @BeforeEach
    void openClient() {
        secrets.put(PASSWORD, Secret.of(EmbeddedSshServer.PASSWORD));
        ssh = newClient(FAST_SETTINGS);
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable resource : resources.reversed()) {
            resource.close();
        }
    }

    private static SshSettings settings(int keepAliveMisses) {
        return new SshSettings(
                Duration.ofSeconds(5),
                Duration.ofSeconds(10),
                Duration.ofMillis(300),
                keepAliveMisses,
                8,
                8,
                2 << 20,
                Duration.ofSeconds(60));
    }

    JschRemoteHosts newClient(SshSettings settings) {
        return newClient(settings, Optional::empty);
    }

    JschRemoteHosts newClient(SshSettings settings, SshAgentLocator agentLocator) {
        return closeAfterTest(new JschRemoteHosts(
                secrets,
                folder.resolve("known_hosts"),
                settings,
                agentLocator,
                new OpenSshEnvironment(folder, agentLocator)));
    }

    <T extends AutoCloseable> T closeAfterTest(T resource) {
        resources.add(resource);
        return resource;
    }

    EmbeddedSshServer startServer(KeyPair... hostKeys) throws Exception {
        return closeAfterTest(new EmbeddedSshServer(folder.resolve("machine" + resources.size()), hostKeys))
                .start();
    }

    /** Pins the host key and connects. */
    RemoteHost pinAndConnect(SshAccess access) throws Exception {
        ssh.pin(access, ssh.fetchHostKey(access));
        return ssh.connect(access);
    }

    RemoteHost pinAndConnect(EmbeddedSshServer machine) throws Exception {
        return pinAndConnect(machine.access(BY_PASSWORD));
    }

    static Problem assertProblem(ProblemCode code, Executable action) {
        Problem found = assertThrows(ProblemException.class, action).problem();
        assertEquals(code, found.code(), found::toString);
        return found;
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.RemoteCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.sshd.common.config.keys.OpenSshCertificate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs in to a server that accepts only certificates. ssh-keygen creates the keys and certificates. */
class SshCertificateIT extends AbstractSshTest {
    private EmbeddedSshServer machine;

    @BeforeEach
    void acceptOnlyCertificates() throws Exception {
        machine = startServer();
        machine.server.setPublickeyAuthenticator((user, key, session) -> key instanceof OpenSshCertificate);
        keygen("-t", "ed25519", "-N", "", "-f", "ca");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ed25519", "ecdsa", "rsa"})
    void usesCertificateBesideKey(String type) throws Exception {
        secrets.put(PASSPHRASE, Secret.of("open sesame"));
        createCertifiedKey("key", type, "open sesame");
        assertLogsIn();
    }

    @Test
    void usesCertificateFileFromSshConfig() throws Exception {
        createCertifiedKey("key", "ed25519", "");
        Path sshFolder = Files.createDirectory(folder.resolve(".ssh"));
        Files.move(folder.resolve("key-cert.pub"), sshFolder.resolve("node1.crt"));
        Files.writeString(sshFolder.resolve("config"), "Host node1\n  CertificateFile ~/.ssh/%h.crt\n");
        assertLogsIn();
    }

    @Test
    void skipsCertificateOfAnotherKeyAndDamagedCertificate() throws Exception {
        createCertifiedKey("key", "ed25519", "");
        createCertifiedKey("other", "ed25519", "");
        for (String content : List.of(
                Files.readString(folder.resolve("other-cert.pub")), "ssh-ed25519-cert-v01@openssh.com AAAA", "")) {
            Files.writeString(folder.resolve("key-cert.pub"), content);
            assertProblem(ProblemCode.SSH_AUTH_FAILED, () -> pinAndConnect(access()));
        }
    }

    @Test
    void givesSshProgramOnlyTheCertificatesOfTheKey() throws Exception {
        createCertifiedKey("key", "ed25519", "not entered");
        createCertifiedKey("other", "ed25519", "");
        assertEquals(List.of(), ssh.openSshOptions(access()).certificates());

        Path sshFolder = Files.createDirectory(folder.resolve(".ssh"));
        Path configured = Files.copy(folder.resolve("key-cert.pub"), sshFolder.resolve("node1.crt"));
        Files.writeString(sshFolder.resolve("config"), """
                CertificateFile ~/other-cert.pub
                CertificateFile ~/missing-cert.pub
                Host node1
                  CertificateFile ~/.ssh/node1.crt
                """);
        assertEquals(
                List.of(folder.resolve("key-cert.pub"), configured),
                ssh.openSshOptions(access()).certificates());
    }

    private void assertLogsIn() throws Exception {
        assertEquals(
                "hello\n",
                pinAndConnect(access())
                        .run(RemoteCommand.of("hello", "echo", "hello"))
                        .stdout());
    }

    private SshAccess access() {
        return machine.access(new SshAccess.Login.KeyFile(folder.resolve("key").toString(), PASSPHRASE));
    }

    private void createCertifiedKey(String name, String type, String passphrase) throws Exception {
        keygen("-t", type, "-a", "1", "-N", passphrase, "-f", name);
        keygen("-s", "ca", "-I", name, "-n", EmbeddedSshServer.USER, name + ".pub");
    }

    private void keygen(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("ssh-keygen", "-q"));
        command.addAll(List.of(arguments));
        assertEquals(
                0,
                new ProcessBuilder(command).directory(folder.toFile()).start().waitFor());
    }
}

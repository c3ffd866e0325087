// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.port.SshHostKey;
import java.nio.file.Files;
import java.security.KeyPair;
import java.util.List;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.junit.jupiter.api.Test;

class SshHostKeyIT extends AbstractSshTest {
    @Test
    void rejectsUnknownKeyAndReportsFingerprint() throws Exception {
        EmbeddedSshServer machine = startServer();
        Problem unknown =
                assertProblem(ProblemCode.SSH_HOST_KEY_UNKNOWN, () -> ssh.connect(machine.access(BY_PASSWORD)));
        assertEquals(
                KeyUtils.getFingerPrint(SshTestKeys.ED25519.getPublic()),
                unknown.args().get("fingerprint"));
        assertEquals("127.0.0.1", unknown.args().get("host"));
        assertEquals(0, machine.loginCount.get() + machine.rejectionCount.get());
    }

    @Test
    void scanningKeyNeitherLogsInNorPins() throws Exception {
        EmbeddedSshServer machine = startServer();
        SshAccess access = machine.access(BY_PASSWORD);
        SshHostKey key = ssh.fetchHostKey(access);
        assertEquals("ssh-ed25519", key.type());
        assertEquals(KeyUtils.getFingerPrint(SshTestKeys.ED25519.getPublic()), key.fingerprint());
        assertEquals(SshHostKey.Trust.UNKNOWN, key.trust());
        assertEquals(0, machine.loginCount.get() + machine.rejectionCount.get());
        assertEquals(false, Files.exists(folder.resolve("known_hosts")));

        ssh.pin(access, key);
        assertEquals(
                "[127.0.0.1]:" + access.port() + " ssh-ed25519 " + key.base64() + "\n",
                Files.readString(folder.resolve("known_hosts")));
        assertEquals(SshHostKey.Trust.PINNED, ssh.fetchHostKey(access).trust());
        ssh.connect(access);
    }

    @Test
    void rejectsChangedKeyUntilNewKeyIsPinned() throws Exception {
        EmbeddedSshServer machine = startServer();
        pinAndConnect(machine);
        ssh.close();
        ssh = newClient(FAST_SETTINGS);
        machine.server.setKeyPairProvider(KeyPairProvider.wrap(SshTestKeys.OTHER_ED25519));
        SshAccess access = machine.access(BY_PASSWORD);
        Problem changed = assertProblem(ProblemCode.SSH_HOST_KEY_CHANGED, () -> ssh.connect(access));
        assertEquals(
                KeyUtils.getFingerPrint(SshTestKeys.ED25519.getPublic()),
                changed.args().get("pinned"));
        assertEquals(
                KeyUtils.getFingerPrint(SshTestKeys.OTHER_ED25519.getPublic()),
                changed.args().get("found"));
        assertEquals(RetryHint.NEVER, changed.retry());
        assertEquals(1, machine.loginCount.get());
        SshHostKey presented = ssh.fetchHostKey(access);
        assertEquals(SshHostKey.Trust.CHANGED, presented.trust());
        assertEquals(List.of(changed.args().get("pinned")), presented.pinned());
        ssh.pin(access, presented);
        ssh.connect(access);
    }

    @Test
    void treatsKeyOfOtherTypeAsChanged() throws Exception {
        EmbeddedSshServer machine = startServer();
        SshAccess access = machine.access(BY_PASSWORD);
        ssh.pin(access, ssh.fetchHostKey(access));
        machine.server.setKeyPairProvider(KeyPairProvider.wrap(SshTestKeys.RSA));
        assertProblem(ProblemCode.SSH_HOST_KEY_CHANGED, () -> ssh.connect(access));
    }

    @Test
    void prefersPinnedKeyTypeThenStrongest() throws Exception {
        EmbeddedSshServer machine = startServer(SshTestKeys.RSA, SshTestKeys.ECDSA, SshTestKeys.ED25519);
        SshAccess access = machine.access(BY_PASSWORD);
        assertEquals("ssh-ed25519", ssh.fetchHostKey(access).type());
        for (KeyPair pinned : new KeyPair[] {SshTestKeys.RSA, SshTestKeys.ECDSA, SshTestKeys.ED25519}) {
            machine.server.setKeyPairProvider(KeyPairProvider.wrap(pinned));
            Files.deleteIfExists(folder.resolve("known_hosts"));
            SshHostKey key = ssh.fetchHostKey(access);
            ssh.pin(access, key);
            machine.server.setKeyPairProvider(
                    KeyPairProvider.wrap(SshTestKeys.RSA, SshTestKeys.ECDSA, SshTestKeys.ED25519));
            assertEquals(key.base64(), ssh.fetchHostKey(access).base64());
            try (JschRemoteHosts other = newClient(FAST_SETTINGS)) {
                other.connect(access);
            }
        }
    }
}

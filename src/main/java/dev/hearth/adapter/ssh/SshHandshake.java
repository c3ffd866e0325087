// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import com.jcraft.jsch.JSch;
import com.jcraft.jsch.JSchException;
import com.jcraft.jsch.Session;
import dev.hearth.adapter.HostKeyVerifier;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.ssh.SshPublicKey;
import dev.hearth.port.SshHostKey;
import java.util.List;

/**
 * Establishes one SSH session, or only reads the host key. It blocks and ignores interrupts;
 * {@link SshTransport#aborted} aborts it.
 */
final class SshHandshake {
    private final SshAccess access;
    private final SshSettings settings;
    private final List<SshPublicKey> pinnedKeys;
    private final SshTransport transport;

    SshHandshake(SshAccess access, SshSettings settings, List<SshPublicKey> pinnedKeys, SshTransport transport) {
        this.access = access;
        this.settings = settings;
        this.pinnedKeys = pinnedKeys;
        this.transport = transport;
    }

    Session logIn(SshCredentials credentials) throws ProblemException {
        HostKeyVerifier verifier = new HostKeyVerifier(pinnedKeys, false);
        LoginPrompts prompts =
                new LoginPrompts(credentials instanceof SshCredentials.Password password ? password.secret() : null);
        try {
            Session session = newSession(verifier);
            session.setConfig("PreferredAuthentications", credentials.methods());
            credentials.applyTo(session);
            session.setUserInfo(prompts);
            session.connect((int) settings.connectTimeout().toMillis());
            transport.markEstablished(settings.keepAliveMisses(), () -> sendKeepAlive(session));
            session.setServerAliveCountMax(0);
            session.setTimeout((int) settings.keepAliveInterval().toMillis());
            return session;
        } catch (JSchException | RuntimeException e) {
            transport.abort();
            throw new SshErrorMapper(access, transport, verifier).translate(e, credentials, prompts);
        }
    }

    /** Sends in the background, because the write blocks during a key exchange or behind another write. */
    private static void sendKeepAlive(Session session) {
        Thread.ofVirtual().start(() -> {
            try {
                session.sendKeepAliveMsg();
            } catch (Exception e) {
                JschLogAdapter.LOG.debug("cannot send a keep-alive", e);
            }
        });
    }

    /** Returns the host key that the server presents, without logging in. */
    SshHostKey scanHostKey() throws ProblemException {
        HostKeyVerifier verifier = new HostKeyVerifier(pinnedKeys, true);
        try {
            Session session = newSession(verifier);
            session.setConfig("PreferredAuthentications", "none");
            session.connect((int) settings.connectTimeout().toMillis());
            session.disconnect();
            throw new IllegalStateException("JSch continued the handshake although the host key was not accepted");
        } catch (JSchException e) {
            SshPublicKey presentedKey = verifier.presentedKey().orElse(null);
            if (presentedKey == null) {
                throw new SshErrorMapper(access, transport, verifier).translate(e, null, new LoginPrompts(null));
            }
            return new SshHostKey(
                    presentedKey.type(),
                    presentedKey.base64(),
                    presentedKey.fingerprint(),
                    verifier.trustOf(presentedKey),
                    pinnedKeys.stream().map(SshPublicKey::fingerprint).toList());
        } finally {
            transport.abort();
        }
    }

    private Session newSession(HostKeyVerifier verifier) throws JSchException {
        JSch jsch = new JSch();
        jsch.setInstanceLogger(new JschLogAdapter());
        Session session = jsch.getSession(access.user(), access.host(), access.port());
        session.setSocketFactory(transport);
        session.setDaemonThread(true);
        session.setHostKeyRepository(verifier);
        session.setConfig("StrictHostKeyChecking", "yes");
        session.setConfig("server_host_key", verifier.algorithms());
        return session;
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import com.jcraft.jsch.AgentConnector;
import com.jcraft.jsch.AgentIdentityRepository;
import com.jcraft.jsch.Identity;
import com.jcraft.jsch.IdentityRepository;
import com.jcraft.jsch.JSch;
import com.jcraft.jsch.JSchException;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.SecretStore;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/**
 * Turns the way to log in that the user chose into something to prove it with; what is missing is found before
 * connecting.
 */
final class Logins {
    private final SecretStore secrets;
    private final Agents agents;

    Logins(SecretStore secrets, Agents agents) {
        this.secrets = secrets;
        this.agents = agents;
    }

    Proof proof(SshAccess access) throws ProblemException {
        return switch (access.login()) {
            case SshAccess.Login.KeyFile key -> new Proof.Keys(identity(key), false);
            case SshAccess.Login.Agent() -> new Proof.Keys(agent(), true);
            case SshAccess.Login.Password ignored ->
                new Proof.Password(password(access)
                        .orElseThrow(() -> Problem.blocking(
                                        ProblemCode.SSH_PASSWORD_MISSING,
                                        Map.of("host", access.host(), "user", access.user()))
                                .asException()));
        };
    }

    /** What is typed to log in, where it is given. */
    Optional<Secret> password(SshAccess access) {
        return access.login() instanceof SshAccess.Login.Password password
                ? secrets.find(password.secret())
                : Optional.empty();
    }

    Optional<Secret> sudoPassword(SshAccess access) {
        return Optional.ofNullable(access.sudoPassword()).flatMap(secrets::find);
    }

    private IdentityRepository agent() throws ProblemException {
        AgentConnector running = agents.running()
                .orElseThrow(() -> Problem.blocking(ProblemCode.SSH_AGENT_MISSING, Map.of())
                        .asException());
        IdentityRepository identities = new AgentIdentityRepository(running);
        if (identities.getIdentities().isEmpty()) {
            throw Problem.blocking(ProblemCode.SSH_AGENT_EMPTY, Map.of("agent", running.getName()))
                    .asException();
        }
        return identities;
    }

    /** Whether a passphrase locks it. */
    boolean locked(SshAccess.Login.KeyFile file) throws ProblemException {
        return load(file).getIdentities().stream().anyMatch(Identity::isEncrypted);
    }

    private IdentityRepository identity(SshAccess.Login.KeyFile file) throws ProblemException {
        IdentityRepository identities = load(file);
        for (Identity identity : identities.getIdentities()) {
            unlock(identity, file);
        }
        return identities;
    }

    private IdentityRepository load(SshAccess.Login.KeyFile file) throws ProblemException {
        byte[] text = KeyText.read(file.path());
        Optional<String> publicKey = KeyText.publicKey(text);
        if (publicKey.isPresent()) {
            return held(file, publicKey.get());
        }
        JSch jsch = new JSch();
        jsch.setInstanceLogger(new JschLog());
        try {
            jsch.addIdentity(file.path(), text, null, null);
        } catch (JSchException | RuntimeException e) {
            throw KeyText.unreadable(file.path(), KeyText.refused(text, e), e);
        } finally {
            Arrays.fill(text, (byte) 0);
        }
        IdentityRepository identities = jsch.getIdentityRepository();
        // No server of today takes it (OpenSSH 7.0 release notes), and none would say why.
        if (identities.getIdentities().stream()
                .anyMatch(identity -> identity.getAlgName().equals("ssh-dss"))) {
            throw KeyText.unreadable(file.path(), "dsa", null);
        }
        return identities;
    }

    /** That one key of the agent, as ssh does with a public key for its IdentityFile. */
    private IdentityRepository held(SshAccess.Login.KeyFile file, String publicKey) throws ProblemException {
        Identity held = agents.running().stream()
                .flatMap(agent -> new AgentIdentityRepository(agent).getIdentities().stream())
                .filter(identity -> Base64.getEncoder()
                        .encodeToString(identity.getPublicKeyBlob())
                        .equals(publicKey))
                .findFirst()
                .orElseThrow(() -> KeyText.unreadable(file.path(), "public", null));
        JSch jsch = new JSch();
        try {
            jsch.addIdentity(held, null);
        } catch (JSchException e) {
            throw KeyText.unreadable(file.path(), "public", e);
        }
        return jsch.getIdentityRepository();
    }

    private void unlock(Identity identity, SshAccess.Login.KeyFile file) throws ProblemException {
        if (!identity.isEncrypted()) {
            return;
        }
        Map<String, String> args = Map.of("path", file.path());
        Secret passphrase = secrets.find(file.passphrase())
                .filter(secret -> !secret.isEmpty())
                .orElseThrow(() -> Problem.blocking(ProblemCode.SSH_PASSPHRASE_MISSING, args)
                        .asException());
        byte[] utf8 = passphrase.reveal();
        boolean open;
        try {
            open = identity.setPassphrase(utf8);
        } catch (JSchException e) {
            throw KeyText.unreadable(file.path(), "format", e);
        } catch (RuntimeException e) {
            JschLog.LOG.debug("a key did not open", e);
            open = false;
        } finally {
            Arrays.fill(utf8, (byte) 0);
        }
        if (!open) {
            throw Problem.blocking(ProblemCode.SSH_PASSPHRASE_WRONG, args).asException();
        }
    }
}

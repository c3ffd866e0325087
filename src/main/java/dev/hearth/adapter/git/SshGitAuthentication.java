// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.git;

import com.jcraft.jsch.KeyPair;
import dev.hearth.adapter.KnownHosts;
import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import java.util.Map;
import java.util.Optional;
import org.eclipse.jgit.transport.SshTransport;
import org.eclipse.jgit.transport.Transport;

/** Authenticates with a private key to a host whose host key is pinned. */
final class SshGitAuthentication implements GitAuthentication {
    private final GitTarget.Ssh target;
    private final GitSshKey sshKey;
    private final KnownHosts knownHosts;

    SshGitAuthentication(GitTarget.Ssh target, GitSshKey sshKey, KnownHosts knownHosts) {
        this.target = target;
        this.sshKey = sshKey;
        this.knownHosts = knownHosts;
    }

    @Override
    public void configure(Transport transport) throws ProblemException {
        KeyPair key = sshKey.loadKeyPair();
        ((SshTransport) transport)
                .setSshSessionFactory(new GitSshSessionFactory(target, key, knownHosts.pinnedKeys(hostEntryName())));
    }

    @Override
    public Optional<String> publicKey() throws ProblemException {
        return Optional.of(sshKey.publicKey());
    }

    @Override
    public Map<String, Secret> credential() throws ProblemException {
        return Map.of("sshPrivateKey", sshKey.unencryptedPrivateKey());
    }

    @Override
    public Optional<String> pinnedHostKeys() throws ProblemException {
        return Optional.of(String.join("\n", knownHosts.pinnedLines(hostEntryName())))
                .filter(lines -> !lines.isEmpty());
    }

    private String hostEntryName() {
        return KnownHosts.hostEntryName(target.host(), target.port());
    }

    @Override
    public Map<String, String> problemArgs() {
        return Map.of("host", target.host(), "credential", sshKey.path().toString());
    }
}

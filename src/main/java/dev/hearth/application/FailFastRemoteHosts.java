// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.port.OpenSshOptions;
import dev.hearth.port.RemoteHost;
import dev.hearth.port.RemoteHosts;
import dev.hearth.port.SshHostKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Fails at once for the hosts that were just found to be unreachable, so that no step waits for them again. */
final class FailFastRemoteHosts implements RemoteHosts {
    private final RemoteHosts hosts;
    private final Map<SshAccess, Problem> unreachable;

    FailFastRemoteHosts(RemoteHosts hosts, Map<SshAccess, Problem> unreachable) {
        this.hosts = hosts;
        this.unreachable = Map.copyOf(unreachable);
    }

    @Override
    public RemoteHost connect(SshAccess access) throws ProblemException, InterruptedException {
        Problem problem = unreachable.get(access);
        if (problem != null) {
            throw problem.withRetry(RetryHint.NEVER).asException();
        }
        return hosts.connect(access);
    }

    @Override
    public boolean isPassphraseProtected(SshAccess.Login.KeyFile key) throws ProblemException {
        return hosts.isPassphraseProtected(key);
    }

    @Override
    public Optional<Problem> checkKeyPermissions(SshAccess.Login.KeyFile key) {
        return hosts.checkKeyPermissions(key);
    }

    @Override
    public SshHostKey fetchHostKey(SshAccess access) throws ProblemException, InterruptedException {
        return hosts.fetchHostKey(access);
    }

    @Override
    public void pin(SshAccess access, SshHostKey key) throws ProblemException {
        hosts.pin(access, key);
    }

    @Override
    public OpenSshOptions openSshOptions(SshAccess access) throws ProblemException {
        return hosts.openSshOptions(access);
    }

    @Override
    public List<String> knownHostsLines(SshAccess access) throws ProblemException {
        return hosts.knownHostsLines(access);
    }

    @Override
    public boolean isConnected(SshAccess access) {
        return hosts.isConnected(access);
    }

    @Override
    public void setInteractive(boolean interactive) {
        hosts.setInteractive(interactive);
    }

    @Override
    public void close() {
        hosts.close();
    }
}

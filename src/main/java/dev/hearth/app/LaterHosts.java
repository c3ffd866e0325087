// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.HostKey;
import dev.hearth.port.RemoteHost;
import dev.hearth.port.RemoteHosts;
import java.util.List;
import java.util.Optional;

/**
 * Machines that nobody has spoken to yet: pages hold on to them from the beginning, and SSH is loaded at the first
 * word.
 */
record LaterHosts(Later<RemoteHosts> later) implements RemoteHosts {
    @Override
    public RemoteHost connect(SshAccess access) throws ProblemException, InterruptedException {
        return later.get().connect(access);
    }

    @Override
    public boolean locked(SshAccess.Login.KeyFile key) throws ProblemException {
        return later.get().locked(key);
    }

    @Override
    public Optional<Problem> exposed(SshAccess.Login.KeyFile key) {
        return later.get().exposed(key);
    }

    @Override
    public HostKey hostKey(SshAccess access) throws ProblemException, InterruptedException {
        return later.get().hostKey(access);
    }

    @Override
    public void pin(SshAccess access, HostKey key) throws ProblemException {
        later.get().pin(access, key);
    }

    @Override
    public List<String> known(SshAccess access) throws ProblemException {
        return later.get().known(access);
    }

    @Override
    public boolean connected(SshAccess access) {
        return later.made().filter(hosts -> hosts.connected(access)).isPresent();
    }

    @Override
    public void attended(boolean yes) {
        later.made().ifPresent(hosts -> hosts.attended(yes));
    }

    @Override
    public void close() {
        later.made().ifPresent(RemoteHosts::close);
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.CommandResult;
import dev.hearth.port.HostKey;
import dev.hearth.port.RemoteCommand;
import dev.hearth.port.RemoteHost;
import dev.hearth.port.RemoteHosts;
import dev.hearth.port.Transfer;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Machines that this desk loses in the middle of a step.
 *
 * @param command that ends well once; the next one of its name never arrives
 */
record CutHosts(RemoteHosts hosts, String command, AtomicInteger runs) implements RemoteHosts {
    CutHosts(RemoteHosts hosts, String command) {
        this(hosts, command, new AtomicInteger());
    }

    @Override
    public RemoteHost connect(SshAccess access) throws ProblemException, InterruptedException {
        RemoteHost host = hosts.connect(access);
        return new RemoteHost() {
            @Override
            public SshAccess access() {
                return access;
            }

            @Override
            public CommandResult run(RemoteCommand asked) throws ProblemException, InterruptedException {
                if (asked.name().equals(command) && runs.getAndIncrement() > 0) {
                    throw Problem.blocking(ProblemCode.SSH_CONNECTION_LOST, Map.of("host", access.host()))
                            .asException();
                }
                return host.run(asked);
            }

            @Override
            public void upload(Path source, String target, String mode, String sha256, Transfer transfer)
                    throws ProblemException, InterruptedException {
                host.upload(source, target, mode, sha256, transfer);
            }
        };
    }

    @Override
    public boolean locked(SshAccess.Login.KeyFile key) throws ProblemException {
        return hosts.locked(key);
    }

    @Override
    public HostKey hostKey(SshAccess access) throws ProblemException, InterruptedException {
        return hosts.hostKey(access);
    }

    @Override
    public void pin(SshAccess access, HostKey key) throws ProblemException {
        hosts.pin(access, key);
    }

    @Override
    public void close() {
        hosts.close();
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.CommandResult;
import dev.hearth.port.RemoteCommand;
import dev.hearth.port.RemoteHost;
import dev.hearth.port.RemoteHosts;
import dev.hearth.port.SshHostKey;
import dev.hearth.port.StreamSource;
import dev.hearth.port.TransferListener;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Remote hosts that lose the connection in the middle of a step.
 *
 * @param commandName the name of a command that succeeds once and then fails with a lost connection
 */
record DisconnectingRemoteHosts(RemoteHosts hosts, String commandName, AtomicInteger runs) implements RemoteHosts {
    DisconnectingRemoteHosts(RemoteHosts hosts, String commandName) {
        this(hosts, commandName, new AtomicInteger());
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
            public CommandResult run(RemoteCommand command) throws ProblemException, InterruptedException {
                if (command.name().equals(commandName) && runs.getAndIncrement() > 0) {
                    throw Problem.blocking(ProblemCode.SSH_CONNECTION_LOST, Map.of("host", access.host()))
                            .asException();
                }
                return host.run(command);
            }

            @Override
            public void upload(
                    StreamSource source,
                    long size,
                    String target,
                    String mode,
                    String sha256,
                    TransferListener transfer)
                    throws ProblemException, InterruptedException {
                host.upload(source, size, target, mode, sha256, transfer);
            }

            @Override
            public void download(String source, OutputStream target)
                    throws IOException, ProblemException, InterruptedException {
                host.download(source, target);
            }

            @Override
            public void upload(Path source, String target, String mode, String sha256, TransferListener transfer)
                    throws ProblemException, InterruptedException {
                host.upload(source, target, mode, sha256, transfer);
            }
        };
    }

    @Override
    public boolean isPassphraseProtected(SshAccess.Login.KeyFile key) throws ProblemException {
        return hosts.isPassphraseProtected(key);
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
    public void close() {
        hosts.close();
    }
}

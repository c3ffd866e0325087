// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.CommandResult;
import dev.hearth.port.RemoteCommand;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Streams a remote file to a local target. The bytes arrive on the SSH session's thread, where an exception would end
 * the session, so a write failure is kept until the command has finished.
 */
final class FileDownload implements AutoCloseable {
    private final OutputStream target;
    private @Nullable IOException failure;
    private boolean closed;

    FileDownload(OutputStream target) {
        this.target = target;
    }

    /** @param host passes its standard output to {@link #write} */
    void receive(JschRemoteHost host, String source, Duration timeout)
            throws IOException, ProblemException, InterruptedException {
        CommandResult result = host.run(
                RemoteCommand.of("download", "cat", "--", source).asRoot().withTimeout(timeout));
        rethrowFailure();
        if (!result.isSuccess()) {
            throw Problem.blocking(ProblemCode.COMMAND_FAILED)
                    .withArg("host", host.access().host())
                    .withArg("command", "download")
                    .withArg("code", result.exitCode())
                    .withDetail(result.stderr().strip())
                    .asException();
        }
    }

    synchronized void write(byte[] bytes) {
        if (closed || failure != null) {
            return;
        }
        try {
            target.write(bytes);
        } catch (IOException e) {
            failure = e;
        }
    }

    private synchronized void rethrowFailure() throws IOException {
        if (failure != null) {
            throw failure;
        }
    }

    /** Discards any bytes that still arrive after a cancellation. */
    @Override
    public synchronized void close() {
        closed = true;
    }
}

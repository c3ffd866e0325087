// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.git;

import com.jcraft.jsch.ChannelExec;
import com.jcraft.jsch.JSchException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Adapts a remote SSH command to the Process that JGit expects. */
final class RemoteGitProcess extends Process {
    private static final long POLL_MILLIS = 20;
    private final ChannelExec channel;
    private final OutputStream stdin;
    private final InputStream stdout;
    private final InputStream stderr;

    private RemoteGitProcess(ChannelExec channel) throws IOException {
        this.channel = channel;
        this.stdin = channel.getOutputStream();
        this.stdout = channel.getInputStream();
        this.stderr = channel.getErrStream();
    }

    static RemoteGitProcess start(ChannelExec channel, int timeoutMillis) throws IOException, JSchException {
        // The streams must be obtained before the command starts, or JSch loses the first bytes.
        RemoteGitProcess process = new RemoteGitProcess(channel);
        channel.connect(timeoutMillis);
        return process;
    }

    @Override
    public OutputStream getOutputStream() {
        return stdin;
    }

    @Override
    public InputStream getInputStream() {
        return stdout;
    }

    @Override
    public InputStream getErrorStream() {
        return stderr;
    }

    @Override
    public int waitFor() throws InterruptedException {
        while (channel.isConnected() && !channel.isClosed()) {
            Thread.sleep(POLL_MILLIS);
        }
        return channel.getExitStatus();
    }

    @Override
    public int exitValue() {
        if (channel.isConnected() && !channel.isClosed()) {
            throw new IllegalThreadStateException("still running");
        }
        return channel.getExitStatus();
    }

    @Override
    public void destroy() {
        channel.disconnect();
    }
}

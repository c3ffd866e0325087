// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import com.jcraft.jsch.ChannelExec;
import com.jcraft.jsch.JSchException;
import dev.hearth.domain.secret.Secret;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * Runs one command over one SSH channel. It blocks until the command ends or another thread calls {@link #abandon}.
 *
 * <p>The sudo password is sent once, and only when sudo prints Hearth's random prompt. The command's input is sent only
 * after the command has printed its start marker (see {@link CommandMarkers}). The command therefore never reads the
 * password, and sudo never reads the command's input, whether or not sudo prompts.
 */
final class CommandChannel {
    private final SshSession session;
    private final BlockingQueue<CommandOutputStream.Signal> signals = new LinkedBlockingQueue<>();
    private final CommandOutputStream out;
    private final CommandOutputStream err;
    private volatile @Nullable ChannelExec channel;
    private volatile boolean abandoned;

    CommandChannel(SshSession session, CommandMarkers markers, int outputLimit) {
        this.session = session;
        this.out = new CommandOutputStream(markers, outputLimit, signal -> {});
        this.err = new CommandOutputStream(markers, outputLimit, signals::add);
    }

    /**
     * Runs the command line.
     *
     * @param password the sudo password, or null if there is none
     * @param onStart called when the command itself has started
     * @throws JSchException if no command was started
     */
    Completion execute(
            String commandLine, StdinSource input, @Nullable Secret password, Runnable onStart, Duration connectTimeout)
            throws JSchException, IOException, InterruptedException {
        ChannelExec opened = (ChannelExec) session.jschSession().openChannel("exec");
        if (opened == null) {
            throw new JSchException("session is down");
        }
        channel = opened;
        opened.setCommand(commandLine.getBytes(StandardCharsets.UTF_8));
        opened.setOutputStream(out);
        opened.setErrStream(err);
        OutputStream stdin = opened.getOutputStream();
        int prompts = 0;
        try {
            opened.connect((int) connectTimeout.toMillis());
            CommandOutputStream.Signal signal = abandoned ? CommandOutputStream.Signal.ENDED : signals.take();
            while (signal != CommandOutputStream.Signal.ENDED) {
                if (signal == CommandOutputStream.Signal.STARTED) {
                    onStart.run();
                    sendInput(opened, stdin, input);
                } else if (password == null || prompts++ > 0) {
                    break;
                } else {
                    sendPassword(stdin, password);
                }
                signal = signals.take();
            }
        } finally {
            opened.disconnect();
        }
        return new Completion(
                out.hasStarted() && err.hasStarted(),
                prompts,
                opened.getExitStatus(),
                opened.getExitSignal(),
                out,
                err);
    }

    private static void sendPassword(OutputStream stdin, Secret password) {
        byte[] utf8 = password.reveal();
        byte[] commandLine = Arrays.copyOf(utf8, utf8.length + 1);
        commandLine[utf8.length] = '\n';
        try {
            stdin.write(commandLine);
            stdin.flush();
        } catch (IOException e) {
            JschLogAdapter.LOG.debug("cannot send the password: sudo closed its input", e);
        } finally {
            Arrays.fill(utf8, (byte) 0);
            Arrays.fill(commandLine, (byte) 0);
        }
    }

    /**
     * Sends the input and ignores a broken pipe. A command may exit without reading all of its input, and its exit code
     * decides the result.
     */
    private void sendInput(ChannelExec channel, OutputStream stdin, StdinSource input) throws IOException {
        try {
            input.writeTo(new Stdin(channel, stdin));
        } catch (Stdin.BrokenPipeException e) {
            JschLogAdapter.LOG.debug("the command did not read all of its input", e);
        }
        try {
            stdin.close();
        } catch (IOException e) {
            JschLogAdapter.LOG.debug("cannot close the command's input: the command has already exited", e);
        }
    }

    /**
     * Returns whether the server refused the channel. JSch stores the reason code (RFC 4254 5.1) as the exit status.
     */
    boolean wasRefused() {
        ChannelExec current = channel;
        return current != null && current.isClosed() && current.getExitStatus() > 0;
    }

    /** Returns whether the command itself has started. Before that, any delay is caused by sudo or the login shell. */
    boolean hasStarted() {
        return err.hasStarted();
    }

    /** Detects a channel that closed without notice. JSch can fail to close its streams when a session ends early. */
    void checkForClose() {
        ChannelExec current = channel;
        boolean connected = session.isConnected();
        if (!connected && current != null) {
            // Wake JSch's thread. It waits on the channel's monitor for a reply that cannot arrive, and checks the
            // session only when woken.
            synchronized (current) {
                current.notifyAll();
            }
        }
        if (!connected || (current != null && current.isClosed())) {
            signals.add(CommandOutputStream.Signal.ENDED);
        }
    }

    void abandon() {
        abandoned = true;
        signals.add(CommandOutputStream.Signal.ENDED);
        ChannelExec current = channel;
        if (current != null) {
            // Disconnecting writes to the server and can block, so do it in the background.
            Thread.ofVirtual().start(current::disconnect);
        }
    }

    /**
     * The state of the channel after it closed.
     *
     * @param started whether the command itself ran
     * @param exitStatus the exit status, or -1 if the server sent none
     * @param signal the name of the terminating signal without the SIG prefix, or null
     */
    record Completion(
            boolean started,
            int prompts,
            int exitStatus,
            @Nullable String signal,
            CommandOutputStream out,
            CommandOutputStream err) {
        /** Returns what sudo or the login shell printed instead of running the command. */
        String preamble() {
            return (err.preamble() + "\n" + out.preamble()).strip();
        }
    }

    /** Fails writes to a closed channel. JSch silently drops them, and a 175 MB upload should stop early. */
    private final class Stdin extends OutputStream {
        private final ChannelExec channel;
        private final OutputStream out;

        Stdin(ChannelExec channel, OutputStream out) {
            this.channel = channel;
            this.out = out;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            // abandon() disconnects in the background. Until then, a cancelled upload could still complete.
            if (abandoned) {
                throw new BrokenPipeException(null);
            }
            try {
                out.write(bytes, offset, length);
            } catch (IOException e) {
                throw new BrokenPipeException(e);
            }
            if (channel.isClosed()) {
                throw new BrokenPipeException(null);
            }
        }

        @Override
        public void flush() throws IOException {
            try {
                out.flush();
            } catch (IOException e) {
                throw new BrokenPipeException(e);
            }
        }

        static final class BrokenPipeException extends IOException {
            private static final long serialVersionUID = 1L;

            BrokenPipeException(@Nullable Throwable cause) {
                super("the command no longer reads its input", cause);
            }
        }
    }
}

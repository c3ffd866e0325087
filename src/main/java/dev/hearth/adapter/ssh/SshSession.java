// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import com.jcraft.jsch.Session;
import java.util.concurrent.Semaphore;

/** An established SSH session, which may have just been disconnected. */
final class SshSession {
    private final Session jschSession;
    private final SshTransport transport;
    private final Semaphore commandPermits;
    /** The number of running commands and of sessions tunneled through this one. */
    private int useCount;

    private boolean retired;

    /**
     * Wraps a connected session.
     *
     * @param commandPermits the maximum number of concurrent commands
     */
    SshSession(Session jschSession, SshTransport transport, int commandPermits) {
        this.jschSession = jschSession;
        this.transport = transport;
        this.commandPermits = new Semaphore(commandPermits, true);
    }

    Session jschSession() {
        return jschSession;
    }

    SshTransport transport() {
        return transport;
    }

    boolean isConnected() {
        return jschSession.isConnected();
    }

    /** Waits until another command may run. Must be paired with {@link #finishCommand}. */
    void beginCommand() throws InterruptedException {
        commandPermits.acquire();
        retain();
    }

    void finishCommand() {
        commandPermits.release();
        release();
    }

    /** Registers a session that is tunneled through this one. Must be paired with {@link #release}. */
    synchronized void retain() {
        useCount++;
    }

    void release() {
        boolean lastUse;
        synchronized (this) {
            useCount--;
            lastUse = retired && useCount == 0;
        }
        if (lastUse) {
            disconnect();
        }
    }

    /** Closes the session as soon as its current users are done. */
    void retire() {
        synchronized (this) {
            retired = true;
            useCount++;
        }
        release();
    }

    /** Closes the session immediately, even if JSch is blocked. */
    void disconnect() {
        transport.abort();
        jschSession.disconnect();
    }
}

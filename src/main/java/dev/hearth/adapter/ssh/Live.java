// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import com.jcraft.jsch.Session;
import java.util.concurrent.Semaphore;

/** A session that is up, or was until a moment ago. */
final class Live {
    private final Session session;
    private final Wire wire;
    private final Semaphore commands;
    /** Who uses it: commands, and sessions to machines behind this one. */
    private int users;

    private boolean left;

    /** @param commands how many may run at once */
    Live(Session session, Wire wire, int commands) {
        this.session = session;
        this.wire = wire;
        this.commands = new Semaphore(commands, true);
    }

    Session session() {
        return session;
    }

    Wire wire() {
        return wire;
    }

    boolean up() {
        return session.isConnected();
    }

    /** Waits until one command more may run; {@link #finish} follows. */
    void begin() throws InterruptedException {
        commands.acquire();
        use();
    }

    void finish() {
        commands.release();
        release();
    }

    /** Of a session that goes through this one; {@link #release} follows. */
    synchronized void use() {
        users++;
    }

    void release() {
        boolean last;
        synchronized (this) {
            users--;
            last = left && users == 0;
        }
        if (last) {
            end();
        }
    }

    /** It ends with the last of those who use it now. */
    void leave() {
        synchronized (this) {
            left = true;
            users++;
        }
        release();
    }

    /** Ends it at once, whatever jsch waits for. */
    void end() {
        wire.cut();
        session.disconnect();
    }
}

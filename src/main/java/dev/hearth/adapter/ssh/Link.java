// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The one session to a machine: made when it is needed, made again when it was lost. Whoever asks while it is being
 * made shares that attempt and its failure, so that a wrong password is said once and not by everybody who waits.
 */
final class Link {
    private final SshAccess access;
    private final Connector connector;
    private final BooleanSupplier attended;
    private final SudoMemory sudo;
    private final List<Live> left = new ArrayList<>();
    private @Nullable Shared<Live> attempt;
    private boolean closed;
    private volatile @Nullable Refusal refusal;

    private record Refusal(Secret password, Problem problem) {}

    /** @param attended as {@link dev.hearth.port.RemoteHosts#attended} */
    Link(SshAccess access, Connector connector, BooleanSupplier attended) {
        this.access = access;
        this.connector = connector;
        this.attended = attended;
        this.sudo = new SudoMemory(System::nanoTime, attended);
    }

    SshAccess access() {
        return access;
    }

    Connector connector() {
        return connector;
    }

    SudoMemory sudo() {
        return sudo;
    }

    Live live() throws ProblemException, InterruptedException {
        while (true) {
            Shared<Live> shared = current();
            try {
                return shared.await();
            } catch (ProblemException | IllegalStateException e) {
                // Somebody else gave it up in the moment in which we joined.
                if (!shared.abandoned()) {
                    throw e;
                }
            }
        }
    }

    synchronized boolean up() {
        Shared<Live> last = attempt;
        return !closed
                && last != null
                && !last.abandoned()
                && last.succeeded()
                && last.value().up();
    }

    /**
     * Whoever comes next gets a session of their own: on this one sudo or the login hangs, and others may wait for it
     * there (sudo locks its records by session, sudoers_timestamp(5)). What else goes on there ends as usual, and it
     * with the last of that.
     */
    synchronized void leave(Live stuck) {
        Shared<Live> last = attempt;
        if (last != null && last.succeeded() && last.value().equals(stuck)) {
            attempt = null;
            stuck.leave();
            left.removeIf(before -> !before.up());
            left.add(stuck);
        }
    }

    private synchronized Shared<Live> current() throws ProblemException {
        if (closed) {
            throw Problem.blocking(ProblemCode.SSH_CONNECTION_LOST, Map.of("host", access.host()))
                    .detail("closed by Hearth")
                    .asException();
        }
        Shared<Live> last = attempt;
        if (last != null && last.abandoned()) {
            var _ = last.future().thenAccept(Live::end);
        } else if (last != null
                && !last.failed()
                && !(last.succeeded() && !last.value().up())) {
            return last;
        }
        if (last != null && last.succeeded() && !last.abandoned()) {
            last.value().end();
        }
        Shared<Live> next = Shared.start("ssh " + access.destination(), this::connect);
        attempt = next;
        return next;
    }

    private Live connect() throws ProblemException, InterruptedException {
        Live live = logIn();
        synchronized (this) {
            if (closed) {
                live.end();
            }
        }
        return live;
    }

    private Live logIn() throws ProblemException, InterruptedException {
        Optional<Secret> password = connector.logins().password(access);
        Refusal last = refusal;
        if (last != null
                && !attended.getAsBoolean()
                && password.filter(last.password()::equals).isPresent()) {
            throw last.problem().asException();
        }
        try {
            Live live = connector.connect(access);
            refusal = null;
            return live;
        } catch (ProblemException e) {
            // a jump host may have refused its own
            if (e.problem().code() == ProblemCode.SSH_AUTH_FAILED
                    && access.host().equals(e.problem().args().get("host"))) {
                password.ifPresent(tried -> refusal = new Refusal(tried, e.problem()));
            }
            throw e;
        }
    }

    void close() {
        Shared<Live> last;
        synchronized (this) {
            closed = true;
            last = attempt;
            left.forEach(Live::end);
        }
        if (last != null && last.succeeded()) {
            last.value().end();
        }
    }
}

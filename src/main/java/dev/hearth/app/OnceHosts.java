// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.exec.Baton;
import dev.hearth.engine.run.Entry;
import dev.hearth.engine.run.Event;
import dev.hearth.node.Together;
import dev.hearth.port.CommandResult;
import dev.hearth.port.HostKey;
import dev.hearth.port.RemoteCommand;
import dev.hearth.port.RemoteHost;
import dev.hearth.port.RemoteHosts;
import dev.hearth.port.Transfer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Machines that are asked the same question once in a look: half of what its steps want to know of a node, another has
 * asked already. Every run begins as a look; from its first act to its end every question of this Hearth goes to the
 * machine.
 */
final class OnceHosts implements RemoteHosts {
    /** For a look that waits for something to change. */
    private static final Duration FRESH = Duration.ofSeconds(10);

    private final RemoteHosts hosts;
    private final AtomicInteger looks = new AtomicInteger();
    private final AtomicInteger changes = new AtomicInteger();
    private final Map<Question, Answer> answers = new ConcurrentHashMap<>();
    private final Map<SshAccess, List<RemoteCommand>> expected = new ConcurrentHashMap<>();

    private record Question(SshAccess access, RemoteCommand command) {}

    private static final class Answer {
        private final ReentrantLock asking = new ReentrantLock();
        private @Nullable CommandResult result;
        private long at;

        /** Null when it has to be asked. */
        private @Nullable CommandResult known() {
            return System.nanoTime() - at > FRESH.toNanos() ? null : result;
        }

        private void know(CommandResult said) {
            result = said;
            at = System.nanoTime();
        }
    }

    private record Once(RemoteHost host, OnceHosts all) implements RemoteHost {
        @Override
        public SshAccess access() {
            return host.access();
        }

        @Override
        public CommandResult run(RemoteCommand command) throws ProblemException, InterruptedException {
            return all.run(host, command);
        }

        @Override
        public void expect(List<RemoteCommand> questions) {
            all.expected.put(access(), questions);
        }

        @Override
        public void upload(Path source, String target, String mode, String sha256, Transfer transfer)
                throws ProblemException, InterruptedException {
            host.upload(source, target, mode, sha256, transfer);
        }
    }

    OnceHosts(RemoteHosts hosts) {
        this.hosts = hosts;
    }

    /**
     * A run begins. Neither what was answered before counts, nor is it kept afterwards: a kubeconfig and tokens are
     * among it.
     */
    Look look() {
        looks.incrementAndGet();
        forget();
        return new Look();
    }

    /** A run, which only looks until the first of its steps acts. It has to hear the run's end. */
    final class Look implements Consumer<Entry> {
        private boolean acts;
        private boolean ended;

        /** By the baton and not by an event: no step acts without it, whereas a listener that throws hears no more. */
        Baton until(Baton baton) {
            return () -> {
                act();
                baton.hold();
            };
        }

        private synchronized void act() {
            if (!acts && !ended) {
                acts = true;
                changes.incrementAndGet();
                forget();
            }
        }

        @Override
        public synchronized void accept(Entry entry) {
            if (entry.event() instanceof Event.RunEnded) {
                ended = true;
                looks.decrementAndGet();
                forget();
                changes.addAndGet(acts ? -1 : 0);
            }
        }
    }

    private void forget() {
        answers.clear();
        expected.clear();
    }

    private CommandResult run(RemoteHost host, RemoteCommand command) throws ProblemException, InterruptedException {
        if (looks.get() == 0 || changes.get() > 0 || command.input() != null) {
            return host.run(command);
        }
        Answer answer = answer(host, command);
        answer.asking.lockInterruptibly();
        try {
            CommandResult known = answer.known();
            if (known == null) {
                List<RemoteCommand> soon = expected.remove(host.access());
                known = soon != null && command.root() ? ask(host, command, soon) : host.run(command);
                answer.know(known);
            }
            return known;
        } finally {
            answer.asking.unlock();
        }
    }

    private Answer answer(RemoteHost host, RemoteCommand command) {
        return answers.computeIfAbsent(new Question(host.access(), command), asked -> new Answer());
    }

    /** @param soon asked with it; but for what somebody asks just now */
    private CommandResult ask(RemoteHost host, RemoteCommand command, List<RemoteCommand> soon)
            throws ProblemException, InterruptedException {
        List<RemoteCommand> questions = new ArrayList<>(List.of(command));
        List<Answer> held = new ArrayList<>();
        try {
            for (RemoteCommand other : soon) {
                Answer answer = answer(host, other);
                if (!answer.asking.isHeldByCurrentThread() && answer.asking.tryLock()) {
                    held.add(answer);
                    questions.add(other);
                }
            }
            Together all = Together.of(questions);
            List<CommandResult> said = all.answers(host.run(all.command()));
            for (int i = 1; i < said.size(); i++) {
                held.get(i - 1).know(said.get(i));
            }
            return said.isEmpty() ? host.run(command) : said.getFirst();
        } finally {
            held.forEach(answer -> answer.asking.unlock());
        }
    }

    @Override
    public RemoteHost connect(SshAccess access) throws ProblemException, InterruptedException {
        return new Once(hosts.connect(access), this);
    }

    @Override
    public boolean locked(SshAccess.Login.KeyFile key) throws ProblemException {
        return hosts.locked(key);
    }

    @Override
    public Optional<Problem> exposed(SshAccess.Login.KeyFile key) {
        return hosts.exposed(key);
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
    public List<String> known(SshAccess access) throws ProblemException {
        return hosts.known(access);
    }

    @Override
    public boolean connected(SshAccess access) {
        return hosts.connected(access);
    }

    @Override
    public void close() {
        hosts.close();
    }
}

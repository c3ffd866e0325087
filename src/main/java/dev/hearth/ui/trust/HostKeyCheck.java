// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.trust;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.HostKey;
import dev.hearth.port.RemoteHosts;
import dev.hearth.ui.wizard.Work;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import org.jspecify.annotations.Nullable;

/**
 * Finds host keys that nobody has confirmed, asks, and pins them; then goes on with what wanted to connect. One
 * question is asked after the other; a machine that shows another key than before has one of its own. Used on the
 * window's thread alone.
 */
public final class HostKeyCheck {
    private final RemoteHosts hosts;
    private final String words;
    private final ObjectProperty<Optional<TrustQuestion>> question = new SimpleObjectProperty<>(Optional.empty());
    /** The first one is asked now. */
    private final Deque<Asked> open = new ArrayDeque<>();
    /** To which somebody said yes since nothing was asked. */
    private final Set<UnknownKey> trusted = new HashSet<>();

    private record Asked(TrustQuestion question, Work work) {}

    /** @param words of the questions, see {@link TrustQuestion#words} */
    public HostKeyCheck(RemoteHosts hosts, String words) {
        this.hosts = hosts;
        this.words = words;
    }

    /** What the user is asked now; answering clears it. */
    public ObjectProperty<Optional<TrustQuestion>> questionProperty() {
        return question;
    }

    /**
     * Asks all nodes at once for their keys, their jump hosts before them: what is behind one cannot be asked sooner.
     *
     * @param then runs on the window's thread: true when nothing is unconfirmed any more. A node that cannot be asked
     *     counts as confirmed: whoever connects to it finds out why.
     */
    public void ensure(List<NodeSpec> nodes, Work work, Consumer<Boolean> then) {
        Map<SshAccess, String> jumps = new LinkedHashMap<>();
        Map<SshAccess, String> machines = new LinkedHashMap<>();
        for (NodeSpec node : nodes) {
            @Nullable SshAccess jump = node.access().jump();
            if (jump != null) {
                jumps.put(jump, "");
            }
            machines.put(node.access(), node.name());
        }
        ask(jumps, work, yes -> {
            if (yes) {
                ask(machines, work, then);
            } else {
                then.accept(false);
            }
        });
    }

    /** Work was stopped: nobody waits for the answers to what it asked. */
    public void withdraw() {
        open.removeIf(asked -> asked.work().stopped());
        askNext();
    }

    private void askNext() {
        if (open.isEmpty()) {
            trusted.clear();
        } else if (trusted.containsAll(open.getFirst().question().keys())) {
            // Two nodes behind one jump host, say: the answer is known.
            open.getFirst().question().answer().accept(true);
            return;
        }
        question.set(Optional.ofNullable(open.peekFirst()).map(Asked::question));
    }

    /**
     * Alike, of any machines.
     *
     * @param machines with what each is called in the dialog; empty for a jump host
     */
    public void ask(Map<SshAccess, String> machines, Work work, Consumer<Boolean> then) {
        if (machines.isEmpty()) {
            then.accept(true);
            return;
        }
        Map<SshAccess, UnknownKey> answers = new ConcurrentHashMap<>();
        AtomicInteger silent = new AtomicInteger(machines.size());
        machines.forEach((access, node) -> work.run(() -> {
            unknown(node, access).ifPresent(key -> answers.put(access, key));
            if (silent.decrementAndGet() == 0) {
                work.tell(() -> judge(
                        machines.keySet().stream()
                                .flatMap(each -> Optional.ofNullable(answers.get(each)).stream())
                                .toList(),
                        work,
                        then));
            }
        }));
    }

    private void judge(List<UnknownKey> keys, Work work, Consumer<Boolean> then) {
        if (keys.isEmpty()) {
            then.accept(true);
            return;
        }
        List<UnknownKey> first = keys.stream().filter(key -> !key.changed()).toList();
        List<UnknownKey> now = first.isEmpty() ? keys.subList(0, 1) : first;
        List<UnknownKey> later = keys.stream().filter(key -> !now.contains(key)).toList();
        open.add(new Asked(
                new TrustQuestion(
                        words,
                        now,
                        yes -> answered(now, yes, work, pinned -> {
                            if (pinned) {
                                judge(later, work, then);
                            } else {
                                then.accept(false);
                            }
                        })),
                work));
        askNext();
    }

    private void answered(List<UnknownKey> keys, boolean yes, Work work, Consumer<Boolean> then) {
        open.removeIf(asked -> asked.work().equals(work));
        if (yes) {
            trusted.addAll(keys);
        }
        askNext();
        if (!yes) {
            then.accept(false);
            return;
        }
        work.run(() -> {
            boolean pinned = keys.stream().allMatch(this::pin);
            work.tell(() -> then.accept(pinned));
        });
    }

    private boolean pin(UnknownKey unknown) {
        try {
            hosts.pin(unknown.access(), unknown.key());
            return true;
        } catch (ProblemException e) {
            return false;
        }
    }

    private Optional<UnknownKey> unknown(String node, SshAccess access) {
        try {
            HostKey key = hosts.hostKey(access);
            return key.trust() == HostKey.Trust.PINNED
                    ? Optional.empty()
                    : Optional.of(new UnknownKey(node, access, key));
        } catch (ProblemException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}

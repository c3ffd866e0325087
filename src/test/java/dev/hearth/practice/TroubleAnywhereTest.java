// SPDX-License-Identifier: Apache-2.0
package dev.hearth.practice;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.ClusterDrafts;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.exec.Engine;
import dev.hearth.engine.exec.MemoryJournal;
import dev.hearth.engine.exec.RunHandle;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.run.Event;
import dev.hearth.engine.run.Limits;
import dev.hearth.recipe.BootstrapRecipe;
import dev.hearth.recipe.shared.Ports;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A whole bootstrap that is ended, or loses machines, at moments that nobody chose: run again, it makes the same
 * cluster. {@code -Dhearth.troubles=30} for more of them, {@code -Dhearth.seed=N} for the same ones again.
 */
@Timeout(300)
class TroubleAnywhereTest {
    private static final int TROUBLES = Integer.getInteger("hearth.troubles", 4);
    /** They hold what was drawn by lot: keys, and what was sealed with them. */
    private static final Set<String> DRAWN = Set.of("Secret", "SealedSecret");

    private final long seed = Long.getLong("hearth.seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final List<Problem> failures = new CopyOnWriteArrayList<>();

    @TempDir
    Path folder;

    @Test
    void endedAtAnyMomentItGoesOnToTheSameCluster() throws Exception {
        Bench unhurt = new Bench("unhurt");
        int events = unhurt.run(event -> {});
        int kills = 0;
        for (int round = 0; kills < TROUBLES; round++) {
            Bench bench = new Bench("killed" + round);
            while (bench.endedAt(1 + random.nextInt(events))) {
                kills++;
            }
            assertEquals(Set.of(), unhurt.difference(bench), this::seed);
        }
        System.out.printf("ended %d times, seed %d%n", kills, seed);
    }

    @Test
    void withoutPowerAnywhereItGoesOnWhenThereIsSome() throws Exception {
        Bench unhurt = new Bench("unhurt");
        int events = unhurt.run(event -> {});
        for (int round = 0; round < TROUBLES; round++) {
            Bench bench = new Bench("cut" + round);
            List<String> machines =
                    round % 4 == 3 ? List.of("node1", "node2", "node3") : List.of("node" + (1 + round % 4));
            int at = 1 + random.nextInt(events);
            bench.run(number -> {
                if (number == at) {
                    machines.forEach(node -> bench.home.power(node, false));
                }
            });
            machines.forEach(node -> bench.home.power(node, true));
            failures.clear();
            bench.run(event -> {});
            assertEquals(List.of(), failures, () -> machines + " at event " + at + ", " + seed());
            assertEquals(Set.of(), unhurt.difference(bench), this::seed);
        }
    }

    private String seed() {
        return "-Dhearth.seed=" + seed;
    }

    /** What is done at an event, counted from 1. */
    private interface At {
        void event(int number);
    }

    /** One homelab, and desktops that come and go: none knows what another has noted. */
    private final class Bench {
        private final PracticeHomelab home;
        private final Path own;

        private Bench(String name) throws Exception {
            own = folder.resolve(name);
            home = new PracticeHomelab(new LeapClock(), own, PracticeReleases.ANY);
            home.secrets().put(SecretRef.recoveryPassphrase(), Secret.of("canary passphrase"));
            for (NodeSpec node : spec().nodes()) {
                home.hosts().pin(node.access(), home.hosts().hostKey(node.access()));
            }
        }

        /** @return how many events it had */
        private int run(At at) throws Exception {
            AtomicInteger events = new AtomicInteger();
            begin(number -> {
                        events.incrementAndGet();
                        at.event(number);
                    })
                    .await();
            return events.get();
        }

        /** @return whether it was not over by then */
        private boolean endedAt(int event) throws Exception {
            failures.clear();
            CompletableFuture<RunHandle> handle = new CompletableFuture<>();
            handle.complete(begin(number -> {
                if (number == event) {
                    handle.thenAccept(run -> run.cancel(Event.Cancel.NOW));
                }
            }));
            Event.Outcome outcome = handle.get().await();
            assertEquals(List.of(), failures, TroubleAnywhereTest.this::seed);
            return outcome == Event.Outcome.CANCELLED;
        }

        private RunHandle begin(At at) throws Exception {
            AtomicInteger number = new AtomicInteger();
            Ports ports = new Ports(
                    home.hosts(),
                    home.apis(),
                    home.artifacts(),
                    home.network(),
                    home.kubeconfigs(),
                    own.resolve("kubeconfig"));
            Plan plan = BootstrapRecipe.plan(spec(), PracticeReleases.ANY, ports, PracticeReleases.outside(home, own));
            return new Engine(home.clock(), Limits.usual())
                    .start(
                            plan,
                            Event.Mode.APPLY,
                            new MemoryJournal(),
                            entry -> {
                                if (entry.event() instanceof Event.StepFailed failed) {
                                    failures.add(failed.problem());
                                }
                                at.event(number.incrementAndGet());
                            },
                            line -> {});
        }

        private ClusterSpec spec() {
            return Objects.requireNonNull(ClusterDrafts.check(home.draft()).spec());
        }

        /** What stands in one of the two clusters, and not or otherwise in the other. */
        private Set<String> difference(Bench other) {
            Set<String> difference = new TreeSet<>(specs());
            Set<String> both = other.specs();
            both.retainAll(difference);
            difference.addAll(other.specs());
            difference.removeAll(both);
            return difference;
        }

        private Set<String> specs() {
            Set<String> specs = new TreeSet<>();
            home.objects()
                    .forEach((ref, manifest) -> specs.add(
                            DRAWN.contains(ref.kind())
                                    ? ref.toString().replaceAll("(sealed-secrets-key)-.*", "$1")
                                    : ref + ":\n" + manifest.yaml()));
            return specs;
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.summary;

import dev.hearth.application.Adapters;
import dev.hearth.application.BuildCluster;
import dev.hearth.application.UseCases;
import dev.hearth.application.WatchNodes;
import dev.hearth.application.run.JournalStore;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.bootstrap.ForwardingAdapters;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.port.KubeconfigStore;
import dev.hearth.port.NodeWatch;
import dev.hearth.simulator.workstation.SimulatedKubeconfigs;
import dev.hearth.ui.testing.FixedJournals;
import dev.hearth.ui.testing.IdleHomelab;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The simulator's kubeconfigs with a scripted plan and node watch, so that a test controls each update that the summary
 * receives.
 */
final class FakeSummaryAdapters {
    private static final String CLUSTER = "homelab";
    private static final Secret KUBECONFIG = Secret.of("apiVersion: v1");

    Instant now = Instant.parse("2026-11-22T10:00:00Z");
    /** The journal of earlier runs, and the plan against which it is replayed. */
    List<JournalEntry> journal = List.of();

    Optional<PreparedPlan> prepared = Optional.empty();
    final List<String> merged = new ArrayList<>();
    Optional<Problem> failure = Optional.empty();

    /** The active node watchers. They receive only the updates that the test sends. */
    final List<Consumer<NodeWatch.Snapshot>> watchers = new ArrayList<>();

    private final SimulatedKubeconfigs kubeconfigs = new SimulatedKubeconfigs(Path.of("/home/me"));

    FakeSummaryAdapters() {
        kubeconfigs.merge(kubeconfigOf(CLUSTER), CLUSTER, KUBECONFIG);
    }

    /** Adds a cluster to the user's default kubeconfig without recording the merge. */
    void addToDefaultKubeconfig(String cluster) {
        kubeconfigs.merge(kubeconfigs.defaultFile(), cluster, KUBECONFIG);
    }

    private static Path kubeconfigOf(String cluster) {
        return Path.of("/home/me/.local/share/hearth", cluster, "kubeconfig");
    }

    private NodeWatch watch(Consumer<NodeWatch.Snapshot> watcher) {
        watchers.add(watcher);
        return () -> watchers.remove(watcher);
    }

    Adapters adapters() {
        return new ForwardingAdapters(IdleHomelab.ADAPTERS) {
            @Override
            public KubeconfigStore kubeconfigs() {
                return new RecordingKubeconfigs();
            }

            @Override
            public Path kubeconfig(String cluster) {
                return kubeconfigOf(cluster);
            }

            @Override
            public JournalStore journals() {
                return new FixedJournals(cluster -> journal);
            }

            @Override
            public InstantSource clock() {
                return () -> now;
            }

            @Override
            public UseCases useCases() {
                Adapters adapters = this;
                return new UseCases(adapters) {
                    @Override
                    public BuildCluster buildCluster() {
                        return new BuildCluster(ports) {
                            @Override
                            public PreparedPlan plan(ClusterSpec spec) {
                                return prepared.orElseThrow();
                            }
                        };
                    }

                    @Override
                    public WatchNodes watchNodes() {
                        return new WatchNodes(ports) {
                            @Override
                            public NodeWatch start(ClusterSpec spec, Consumer<NodeWatch.Snapshot> listener) {
                                return watch(listener);
                            }
                        };
                    }
                };
            }
        };
    }

    /** Records merges and fails them on request. */
    private final class RecordingKubeconfigs implements KubeconfigStore {
        @Override
        public void archive(Path file) {
            kubeconfigs.archive(file);
        }

        @Override
        public Path defaultFile() {
            return kubeconfigs.defaultFile();
        }

        @Override
        public boolean contains(Path file, String name, Secret kubeconfig) {
            return kubeconfigs.contains(file, name, kubeconfig);
        }

        @Override
        public Optional<Path> merge(Path file, String name, Secret kubeconfig) throws ProblemException {
            if (failure.isPresent()) {
                throw failure.get().asException();
            }
            merged.add(name);
            return kubeconfigs.merge(file, name, kubeconfig);
        }

        @Override
        public Secret load(Path file) throws ProblemException {
            return kubeconfigs.load(file);
        }
    }
}

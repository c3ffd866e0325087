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
import dev.hearth.ui.testing.FixedJournals;
import dev.hearth.ui.testing.IdleHomelab;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A fake workstation with a kubeconfig that the test configures. */
final class FakeSummaryAdapters {
    Instant now = Instant.parse("2026-11-22T10:00:00Z");
    /** The journal of earlier runs, and the plan against which it is replayed. */
    List<JournalEntry> journal = List.of();

    Optional<PreparedPlan> prepared = Optional.empty();
    final List<String> merged = new ArrayList<>();
    boolean contains;
    Optional<Path> backup = Optional.empty();
    Optional<Problem> failure = Optional.empty();

    /** The active node watchers. They receive only the updates that the test sends. */
    final List<Consumer<NodeWatch.Snapshot>> watchers = new ArrayList<>();

    private NodeWatch watch(Consumer<NodeWatch.Snapshot> watcher) {
        watchers.add(watcher);
        return () -> watchers.remove(watcher);
    }

    Adapters adapters() {
        return new ForwardingAdapters(IdleHomelab.ADAPTERS) {
            @Override
            public KubeconfigStore kubeconfigs() {
                return new StubKubeconfigs();
            }

            @Override
            public Path kubeconfig(String cluster) {
                return Path.of("/home/me/.local/share/hearth", cluster, "kubeconfig");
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

    private final class StubKubeconfigs implements KubeconfigStore {
        @Override
        public void archive(Path file) {
            throw new UnsupportedOperationException("no page here begins a cluster");
        }

        @Override
        public Path defaultFile() {
            return Path.of("/home/me/.kube/config");
        }

        @Override
        public boolean contains(Path file, String name, Secret kubeconfig) {
            return contains;
        }

        @Override
        public Optional<Path> merge(Path file, String name, Secret kubeconfig) throws ProblemException {
            if (failure.isPresent()) {
                throw failure.get().asException();
            }
            merged.add(name);
            return backup;
        }

        @Override
        public Secret load(Path file) {
            return Secret.of("apiVersion: v1");
        }
    }
}

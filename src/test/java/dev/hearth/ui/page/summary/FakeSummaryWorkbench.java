// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.summary;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.port.ClusterStore;
import dev.hearth.port.KubeconfigStore;
import dev.hearth.port.NodeWatch;
import dev.hearth.ui.Workbench;
import dev.hearth.ui.Workbench.PreparedPlan;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A fake workstation with a kubeconfig that the test configures. Any other call fails the test. */
final class FakeSummaryWorkbench {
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

    @SuppressWarnings("unchecked")
    Workbench workbench() {
        ClusterStore store = (ClusterStore) Proxy.newProxyInstance(
                ClusterStore.class.getClassLoader(),
                new Class<?>[] {ClusterStore.class},
                (proxy, method, arguments) -> Path.of("/home/me/.local/share/hearth", (String) arguments[0]));
        return (Workbench) Proxy.newProxyInstance(
                Workbench.class.getClassLoader(),
                new Class<?>[] {Workbench.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "kubeconfigs" -> new StubKubeconfigs();
                    case "clusters" -> store;
                    case "history" -> journal;
                    case "prepare" -> prepared.orElseThrow();
                    case "clock" -> (InstantSource) () -> now;
                    case "watchNodes" -> watch((Consumer<NodeWatch.Snapshot>) arguments[1]);
                    case "kubeconfig" -> store.folder((String) arguments[0]).resolve("kubeconfig");
                    default -> throw new UnsupportedOperationException(method.toString());
                });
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

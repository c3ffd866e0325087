// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.LastHealthCheck;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.ClusterStore;
import dev.hearth.simulator.workstation.SimulatedClusterStore;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** The simulator's cluster store, with a record of the writes and with injectable failures. */
public final class RecordingClusterStore implements ClusterStore {
    /** The drafts that were written through the port, in order. */
    public final List<ClusterDraft> saved = new CopyOnWriteArrayList<>();
    /** The clusters that were marked as built through the port, in order. */
    public final List<String> built = new CopyOnWriteArrayList<>();
    /** The problems of clusters that cannot be loaded. */
    public final List<Problem> unreadable = new ArrayList<>();
    /** If present, the problem with which listing and writing fail. */
    public Optional<Problem> problem = Optional.empty();

    /** Called before each listing and write. */
    public volatile Runnable onAccess = () -> {};

    private Instant now = UiSamples.NOW;
    private final SimulatedClusterStore delegate = new SimulatedClusterStore(IdleHomelab.newFolder(), () -> now);

    /** Adds a draft without recording the write. */
    public void add(ClusterDraft draft) {
        delegate.save(draft);
    }

    /** Adds a cluster with the given list entry. Its draft is the sample draft with that name and node count. */
    public void add(StoredCluster entry) {
        add(
                entry,
                UiSamples.draft()
                        .withName(entry.name())
                        .withNodes(IntStream.rangeClosed(1, entry.nodeCount())
                                .mapToObj(i -> UiSamples.node("node" + i, "192.168.1." + (10 + i)))
                                .toList()));
    }

    /** Adds a draft with the times and the health check of the given list entry. */
    public void add(StoredCluster entry, ClusterDraft draft) {
        now = entry.savedAt();
        delegate.save(draft);
        now = UiSamples.NOW;
        entry.builtAt().ifPresent(at -> delegate.markBuilt(draft.name(), at));
        entry.lastHealthCheck().ifPresent(check -> delegate.recordHealthCheck(draft.name(), check));
    }

    /** Returns the sorted names of the stored clusters. */
    public List<String> names() {
        return delegate.list().stream().map(StoredCluster::name).sorted().toList();
    }

    @Override
    public List<StoredCluster> list() throws ProblemException {
        throwInjectedProblem();
        return delegate.list();
    }

    @Override
    public List<Problem> loadProblems() {
        return List.copyOf(unreadable);
    }

    @Override
    public ClusterDraft load(String name) throws ProblemException {
        return delegate.load(name);
    }

    @Override
    public void save(ClusterDraft draft) throws ProblemException {
        throwInjectedProblem();
        delegate.save(draft);
        saved.add(draft);
    }

    @Override
    public void create(ClusterDraft draft) throws ProblemException {
        throwInjectedProblem();
        delegate.create(draft);
        saved.add(draft);
    }

    @Override
    public void rename(String oldName, ClusterDraft draft) throws ProblemException {
        throwInjectedProblem();
        delegate.rename(oldName, draft);
        saved.add(draft);
    }

    @Override
    public void markBuilt(String name, Instant at) {
        delegate.markBuilt(name, at);
        built.add(name);
    }

    @Override
    public void recordHealthCheck(String name, LastHealthCheck healthCheck) {
        delegate.recordHealthCheck(name, healthCheck);
    }

    @Override
    public void markRemoved(String name) {
        delegate.markRemoved(name);
    }

    @Override
    public void delete(String name) throws ProblemException {
        throwInjectedProblem();
        delegate.delete(name);
    }

    @Override
    public Path folder(String name) throws ProblemException {
        return delegate.folder(name);
    }

    private void throwInjectedProblem() throws ProblemException {
        onAccess.run();
        if (problem.isPresent()) {
            throw problem.get().asException();
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application.run;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.port.ClusterStore;
import dev.hearth.port.PlanFileStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves the plan of one run when the run starts, so that the window shows it and the recovery kit contains it. If the
 * run fails or is cancelled without having changed the cluster, its change is rolled back, or its plan turns out to be
 * stale, the previous plan is restored. That happens in the event listener, because no other code gets to run after
 * Ctrl-C.
 */
final class PlanSaver implements Consumer<JournalEntry> {

    private static final Logger LOG = LoggerFactory.getLogger(PlanSaver.class);
    private static final Set<ProblemCode> ROLLBACK_CODES =
            Set.of(ProblemCode.K3S_CHANGE_ROLLED_BACK, ProblemCode.K3S_ROLLBACK_FAILED);

    private final ClusterStore clusters;
    private final PlanFileStore files;
    private final PlanUpdate update;
    private volatile Optional<ClusterDraft> previous = Optional.empty();
    private volatile boolean addedToFile;
    private volatile boolean changedCluster;
    private volatile boolean rolledBack;
    private volatile boolean stale;

    PlanSaver(ClusterStore clusters, PlanFileStore files, PlanUpdate update) {
        this.clusters = clusters;
        this.files = files;
        this.update = update;
    }

    void save() throws ProblemException {
        ClusterDraft draft = update.draft();
        previous = loadStored(clusters, draft.name());
        if (update.newNode().isPresent() && update.file().isPresent()) {
            addToFile(update.newNode().get(), update.file().get());
        }
        if (!previous.equals(Optional.of(draft))) {
            clusters.save(draft);
        }
    }

    private void addToFile(PlanUpdate.NewNode node, Path file) throws ProblemException {
        if (!files.read(file).draft().nodes().equals(update.draft().nodes())) {
            boolean editedInPlace = files.writeNodes(file, update.draft().nodes());
            addedToFile = true;
            node.listener().accept(editedInPlace ? PlanUpdate.FileChange.EDITED : PlanUpdate.FileChange.REWRITTEN);
        }
    }

    /** Returns the stored plan, or empty if it is missing or corrupt. */
    static Optional<ClusterDraft> loadStored(ClusterStore clusters, String name) throws ProblemException {
        try {
            return Optional.of(clusters.load(name));
        } catch (ProblemException e) {
            if (List.of(ProblemCode.STORE_MISSING, ProblemCode.STORE_CORRUPT)
                    .contains(e.problem().code())) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public void accept(JournalEntry entry) {
        if (entry.event() instanceof RunEvent.StepActing acting && PlannedChange.isSignificant(acting.changes())) {
            if (!changedCluster) {
                writeHighAvailability();
            }
            changedCluster = true;
        } else if (entry.event() instanceof RunEvent.StepFailed failed) {
            rolledBack |= ROLLBACK_CODES.contains(failed.problem().code());
            stale |= failed.problem().code() == ProblemCode.PLAN_STALE;
        } else if (entry.event() instanceof RunEvent.RunEnded ended
                && ended.outcome() != RunEvent.Outcome.READY
                && (!changedCluster || stale || (rolledBack && !addsNode()))) {
            revert();
        }
    }

    /** Writes the setting that came with a new node, once the run has made a change and so will not be reverted. */
    private void writeHighAvailability() {
        if (update.newNode().isEmpty() || update.file().isEmpty()) {
            return;
        }
        Path file = update.file().get();
        try {
            if (!files.read(file)
                    .draft()
                    .platform()
                    .highAvailability()
                    .equals(update.draft().platform().highAvailability())) {
                update.newNode()
                        .get()
                        .listener()
                        .accept(
                                files.writeHighAvailability(file)
                                        ? PlanUpdate.FileChange.HIGH_AVAILABILITY
                                        : PlanUpdate.FileChange.HIGH_AVAILABILITY_REWRITTEN);
            }
        } catch (ProblemException e) {
            update.newNode().get().listener().accept(PlanUpdate.FileChange.HIGH_AVAILABILITY_FAILED);
            LOG.warn("Cannot enable high availability in the plan file: {}", e.getMessage());
        }
    }

    /** A new node may have joined before another node was rolled back, and must then stay in the plan. */
    private boolean addsNode() {
        return !previous.map(PlanSaver::nodeNames).orElse(Set.of()).containsAll(nodeNames(update.draft()));
    }

    private static Set<String> nodeNames(ClusterDraft plan) {
        return plan.nodes().stream().map(node -> node.name().strip()).collect(Collectors.toSet());
    }

    void revert() {
        try {
            if (addedToFile) {
                files.writeNodes(
                        update.file().orElseThrow(), update.withoutNewNode().nodes());
                update.newNode().orElseThrow().listener().accept(PlanUpdate.FileChange.REVERTED);
            }
            ClusterDraft restored = previous.orElseGet(update::withoutNewNode);
            if (!restored.equals(update.draft())) {
                clusters.save(restored);
            }
        } catch (ProblemException e) {
            LOG.warn("Cannot restore the previous plan: {}", e.getMessage());
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application.run;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.StepDurationHistory;
import dev.hearth.port.ClusterStore;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads the step durations of earlier runs, from this cluster or else from other clusters on this workstation. */
public final class StepDurationLoader {
    private static final Logger LOG = LoggerFactory.getLogger(StepDurationLoader.class);
    /** Only the newest few clusters count, because machines and internet connections change. */
    private static final int MAX_OTHER_CLUSTERS = 3;

    private final JournalStore journals;
    private final ClusterStore clusters;

    public StepDurationLoader(JournalStore journals, ClusterStore clusters) {
        this.journals = journals;
        this.clusters = clusters;
    }

    /** Returns the plan with durations from the journals. An unreadable history does not prevent a new run. */
    public PreparedPlan applyTo(PreparedPlan prepared) {
        try {
            StepDurationHistory ownRuns =
                    StepDurationHistory.of(journals.history(prepared.spec().name()));
            StepDurationHistory pastRuns =
                    ownRuns.isEmpty() ? loadFromOtherClusters(prepared.spec().name()) : ownRuns;
            return prepared.withPlan(prepared.plan().withDurationStats(pastRuns::statsFor));
        } catch (ProblemException e) {
            LOG.info("Cannot read the durations of earlier runs: {}", e.getMessage());
            return prepared;
        }
    }

    private StepDurationHistory loadFromOtherClusters(String ownName) throws ProblemException {
        List<JournalEntry> entries = new ArrayList<>();
        for (ClusterStore.StoredCluster saved : clusters.list().stream()
                .filter(cluster ->
                        cluster.builtAt().isPresent() && !cluster.name().equals(ownName))
                .limit(MAX_OTHER_CLUSTERS)
                .toList()) {
            entries.addAll(journals.history(saved.name()));
        }
        return StepDurationHistory.of(entries);
    }
}

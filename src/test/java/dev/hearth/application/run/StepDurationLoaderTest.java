// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.adapter.storage.AppFolders;
import dev.hearth.adapter.storage.FileJournal;
import dev.hearth.bootstrap.RealAdapters;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.message.StepObservation;
import dev.hearth.engine.plan.DurationStats;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.ui.testing.UiSamples;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Step durations for a new cluster are estimated from the other clusters on this workstation until it has its own
 * history.
 */
class StepDurationLoaderTest {
    private static final StepId START = StepId.of("cluster/start-server");

    @TempDir
    private Path home;

    private RealAdapters adapters;

    @BeforeEach
    void setUp() {
        adapters = new RealAdapters(
                new AppFolders(
                        home.resolve("config"), home.resolve("data"), home.resolve("cache"), home.resolve("state")),
                Map.of(),
                home);
    }

    @AfterEach
    void tearDown() {
        adapters.close();
    }

    @Test
    void estimatesDurationsOfNewClusterFromOtherBuiltClusters() throws Exception {
        recordRun("draft", 90, false);
        assertEquals(Optional.empty(), durationStats("attic"));
        recordRun("home", 20, true);
        assertEquals(Optional.of(Duration.ofSeconds(20)), durationStats("attic").map(DurationStats::median));
        recordRun("attic", 50, false);
        assertEquals(Optional.of(Duration.ofSeconds(50)), durationStats("attic").map(DurationStats::median));
    }

    private Optional<DurationStats> durationStats(String cluster) throws Exception {
        Plan plan = adapters.useCases()
                .durationHistory()
                .applyTo(adapters.useCases()
                        .buildCluster()
                        .plan(Objects.requireNonNull(ClusterDraftValidator.validate(draftNamed(cluster))
                                .spec())))
                .plan();
        return plan.durationStats(plan.ordinal(START).orElseThrow());
    }

    private void recordRun(String cluster, int seconds, boolean built) throws Exception {
        adapters.clusters().create(draftNamed(cluster));
        try (FileJournal journal =
                FileJournal.open(adapters.clusters().folder(cluster).resolve("journal.jsonl"))) {
            journal.append(List.of(
                    new JournalEntry(
                            1, Instant.EPOCH, new RunEvent.RunStarted("plan", RunEvent.Mode.APPLY, List.of(START))),
                    new JournalEntry(
                            2,
                            Instant.EPOCH,
                            new RunEvent.StepDone(
                                    START,
                                    StepObservation.of(LocalizableMessage.verbatim("active")),
                                    Duration.ofSeconds(seconds)))));
        }
        if (built) {
            adapters.clusters().markBuilt(cluster, UiSamples.NOW);
        }
    }

    private static ClusterDraft draftNamed(String cluster) {
        return UiSamples.draft()
                .withPlatform(ClusterDraft.Platform.empty().withScope("control-plane"))
                .withName(cluster);
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.ui.testing.RecordingClusterStore;
import dev.hearth.ui.testing.UiSamples;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SavePlanOnRunStartTest {
    /** After Ctrl-C, only the run's event listeners are still called. */
    @ParameterizedTest
    @CsvSource({
        "desktop, CANCELLED, before",
        "desktop, FAILED, before",
        "desktop, READY, new",
        "node1, CANCELLED, new",
        "cluster, FAILED, new"
    })
    void restoresPreviousPlanWhenUnsuccessfulRunChangedNoNode(String target, RunEvent.Outcome outcome, String expected)
            throws Exception {
        RecordingClusterStore store = new RecordingClusterStore();
        ClusterDraft before = UiSamples.draft();
        ClusterDraft changed = before.withNodes(before.nodes().subList(0, 1));
        store.save(before);
        SavePlanOnRunStart update = new SavePlanOnRunStart(store, changed);
        update.begin();
        update.accept(new JournalEntry(
                1,
                Instant.EPOCH,
                new RunEvent.StepActing(
                        StepId.of("desktop/k3s"),
                        1,
                        LocalizableMessage.verbatim("absent"),
                        List.of(new PlannedChange(PlannedChange.Verb.DOWNLOAD, "k3s", target)))));
        update.accept(new JournalEntry(2, Instant.EPOCH, new RunEvent.RunEnded(outcome, Duration.ZERO)));
        assertEquals(expected.equals("new") ? changed : before, store.load(before.name()));
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.run.Entry;
import dev.hearth.engine.run.Event;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.Samples;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeptPlanTest {
    /** What a run tells is all that happens after Ctrl-C. */
    @ParameterizedTest
    @CsvSource({
        "desktop, CANCELLED, before",
        "desktop, FAILED, before",
        "desktop, READY, new",
        "node1, CANCELLED, new",
        "cluster, FAILED, new"
    })
    void aPlanWhoseRunChangedNoMachineReplacesNone(String place, Event.Outcome outcome, String kept) throws Exception {
        FakeWorkbench store = new FakeWorkbench();
        ClusterDraft before = Samples.draft();
        ClusterDraft changed = before.withNodes(before.nodes().subList(0, 1));
        store.save(before);
        KeptPlan plan = new KeptPlan(store, changed);
        plan.begin();
        plan.accept(new Entry(
                1,
                Instant.EPOCH,
                new Event.StepActing(
                        StepId.of("desktop/k3s"),
                        1,
                        "absent",
                        List.of(new Change(Change.Verb.DOWNLOAD, "k3s", place)))));
        plan.accept(new Entry(2, Instant.EPOCH, new Event.RunEnded(outcome, Duration.ZERO)));
        assertEquals(kept.equals("new") ? changed : before, store.load(before.name()));
    }
}

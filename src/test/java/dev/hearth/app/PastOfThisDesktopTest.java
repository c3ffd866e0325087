// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.adapter.store.FileJournal;
import dev.hearth.adapter.store.Folders;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.engine.plan.Past;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.run.Entry;
import dev.hearth.engine.run.Event;
import dev.hearth.ui.changes.Experience;
import dev.hearth.ui.kit.Samples;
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

/** How long a new cluster takes is known from the others of this desktop, until it has a past of its own. */
class PastOfThisDesktopTest {
    private static final StepId START = StepId.of("cluster/start-server");

    @TempDir
    private Path home;

    private HomeWorkbench bench;

    @BeforeEach
    void open() {
        bench = new HomeWorkbench(
                new Folders(home.resolve("config"), home.resolve("data"), home.resolve("cache"), home.resolve("state")),
                Map.of(),
                home);
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void aNewClusterTakesAsLongAsOthersThatWereBuilt() throws Exception {
        keep("draft", 90, false);
        assertEquals(Optional.empty(), past("attic"));
        keep("home", 20, true);
        assertEquals(Optional.of(Duration.ofSeconds(20)), past("attic").map(Past::usual));
        keep("attic", 50, false);
        assertEquals(Optional.of(Duration.ofSeconds(50)), past("attic").map(Past::usual));
    }

    private Optional<Past> past(String cluster) throws Exception {
        Plan plan = Experience.in(
                        bench,
                        bench.prepare(Objects.requireNonNull(
                                bench.check(named(cluster)).spec())))
                .plan();
        return plan.past(plan.ordinal(START).orElseThrow());
    }

    private void keep(String cluster, int seconds, boolean built) throws Exception {
        bench.clusters().create(named(cluster));
        try (FileJournal journal =
                FileJournal.open(bench.clusters().folder(cluster).resolve("journal.jsonl"))) {
            journal.append(List.of(
                    new Entry(1, Instant.EPOCH, new Event.RunStarted("plan", Event.Mode.APPLY, List.of(START))),
                    new Entry(2, Instant.EPOCH, new Event.StepDone(START, "active", Duration.ofSeconds(seconds)))));
        }
        if (built) {
            bench.clusters().built(cluster, Samples.NOW);
        }
    }

    private static ClusterDraft named(String cluster) {
        return Samples.draft()
                .withPlatform(ClusterDraft.Platform.empty().withScope("control-plane"))
                .withName(cluster);
    }
}

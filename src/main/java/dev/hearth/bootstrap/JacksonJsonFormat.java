// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import dev.hearth.adapter.storage.EventJson;
import dev.hearth.adapter.storage.HealthJson;
import dev.hearth.adapter.storage.LikelyCausesJson;
import dev.hearth.adapter.storage.ReplicaIncreaseJson;
import dev.hearth.cli.JsonFormat;
import dev.hearth.domain.cluster.ClusterHealth;
import dev.hearth.domain.platform.ReplicaIncrease;
import dev.hearth.domain.problem.Problem;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.port.Preflight;
import dev.hearth.support.Lazy;
import java.time.Instant;
import java.util.List;

/** Formats the output of {@code --json} with the storage adapter, which also writes the journal. */
public final class JacksonJsonFormat implements JsonFormat {
    // A constructor reference would load Jackson even for commands that print no JSON.
    private final Lazy<EventJson> events = new Lazy<>(() -> new EventJson());

    @Override
    public String event(JournalEntry entry) {
        return events.get().toLine(entry);
    }

    @Override
    public String problem(Instant at, Problem problem) {
        return events.get().toLine(at, problem);
    }

    @Override
    public String health(Instant at, ClusterHealth health, boolean inSync) {
        return new HealthJson().toLine(at, health, inSync);
    }

    @Override
    public String likelyCauses(Instant at, List<StepId> steps, List<Preflight.Finding> causes) {
        return new LikelyCausesJson().toLine(at, steps, causes);
    }

    @Override
    public String replicaIncrease(Instant at, ReplicaIncrease increase) {
        return new ReplicaIncreaseJson().toLine(at, increase);
    }
}

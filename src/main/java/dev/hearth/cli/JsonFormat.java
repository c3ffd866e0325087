// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.domain.cluster.ClusterHealth;
import dev.hearth.domain.platform.ReplicaIncrease;
import dev.hearth.domain.problem.Problem;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.port.Preflight;
import java.time.Instant;
import java.util.List;

/** Formats the output of {@code --json}. Each method returns one line, without a terminator. */
public interface JsonFormat {
    String event(JournalEntry entry);

    String problem(Instant at, Problem problem);

    String health(Instant at, ClusterHealth health, boolean inSync);

    String likelyCauses(Instant at, List<StepId> steps, List<Preflight.Finding> causes);

    String replicaIncrease(Instant at, ReplicaIncrease increase);
}

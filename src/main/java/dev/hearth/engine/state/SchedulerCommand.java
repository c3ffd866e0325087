// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.state;

import dev.hearth.engine.plan.StepId;

/** An action requested by the scheduler. Steps are identified by their ordinal in the plan. */
public sealed interface SchedulerCommand {
    record Start(int ordinal) implements SchedulerCommand {}

    /** @param rootFailure the failed step that is the root cause */
    record Skip(int ordinal, StepId rootFailure) implements SchedulerCommand {}

    /** Cancels a step that has not started. */
    record CancelWaiting(int ordinal) implements SchedulerCommand {}

    /** Interrupts a running step. The command is repeated until the step ends but must be executed only once. */
    record Interrupt(int ordinal) implements SchedulerCommand {}

    record End(RunEvent.Outcome outcome) implements SchedulerCommand {}
}

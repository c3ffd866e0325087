// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.execution;

import dev.hearth.engine.plan.StepOutputs;
import dev.hearth.engine.state.RunEvent;

/** The final event of a step and the outputs that it produced. */
record StepResult(RunEvent.StepEvent event, StepOutputs outputs) {
    static StepResult of(RunEvent.StepEvent event) {
        return new StepResult(event, StepOutputs.none());
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.engine.state.StepStatus;

/** Notified when a step's status, or the problem that seems to stall it, changes. */
@FunctionalInterface
interface StepStatusListener {
    void onStepChanged(int ordinal, StepStatus status);
}

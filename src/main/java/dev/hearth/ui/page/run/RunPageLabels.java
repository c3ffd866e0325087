// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.application.run.OperationType;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.wizard.PageId;
import dev.hearth.ui.wizard.PageModel;

/** Selects the texts and the next page of a run according to its operation. */
final class RunPageLabels {
    private RunPageLabels() {}

    /**
     * Returns the headline for an operation in a phase. Operations have their own headlines for the running and
     * succeeded phases, and share generic ones for the other phases.
     */
    static String headline(OperationType operation, RunPhase phase, Texts texts) {
        String specificKey = "run.operation." + operation.id() + "." + phase.id();
        return texts.get(texts.has(specificKey) ? specificKey : "run.phase." + phase.id());
    }

    /** Returns the text of the primary button. The button is hidden during a run and after an unsuccessful build. */
    static String primaryButtonText(OperationType operation, RunPhase phase, Texts texts) {
        if (phase == RunPhase.READY) {
            return texts.get(
                    operation == OperationType.BUILD
                            ? "run.show-summary"
                            : operation == OperationType.UNINSTALL ? "run.to-start" : "run.to-cluster");
        }
        return phase.isStopped() && operation != OperationType.BUILD ? texts.get("run.to-cluster") : PageModel.HIDDEN;
    }

    static PageId nextPage(OperationType operation, RunPhase phase) {
        return operation == OperationType.UNINSTALL && phase == RunPhase.READY ? PageId.WELCOME : PageId.CLUSTER;
    }
}

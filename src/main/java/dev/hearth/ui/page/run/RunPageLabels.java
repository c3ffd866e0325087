// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.application.progress.ProgressState;
import dev.hearth.application.progress.RunNarrator;
import dev.hearth.application.progress.RunOutline.Section;
import dev.hearth.application.progress.RunSummary;
import dev.hearth.application.run.OperationType;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.steps.PlanLabels;
import dev.hearth.ui.wizard.PageId;
import dev.hearth.ui.wizard.PageModel;
import java.util.List;
import java.util.Map;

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

    /** Returns the page title, which during a build names the component. */
    static String title(RunNarrator narrator, RunPhase phase) {
        RunSummary summary = narrator.summary();
        return summary.current()
                .filter(section -> isBuild(summary))
                .filter(section -> phase.isStopped()
                        ? summary.run().outcome().isPresent()
                        : phase == RunPhase.RUNNING
                                && summary.state(section).isInProgress()
                                && summary.state(section) != ProgressState.CHECKING)
                .map(section -> narrator.texts()
                        .get(
                                phase.isStopped() ? "run.title.stopped" : "run.title.installing",
                                Map.of("name", narrator.name(section))))
                .orElseGet(() -> headline(summary.outline().prepared().operation(), phase, narrator.texts()));
    }

    /** Returns the sentence below the title: the current action, or the outcome. */
    static String lead(RunNarrator narrator, RunPhase phase) {
        RunSummary summary = narrator.summary();
        Texts texts = narrator.texts();
        List<Section> sections = summary.outline().sections();
        if (phase == RunPhase.IDLE) {
            return texts.get("run.none");
        } else if (phase.isStopped()) {
            return texts.get(isBuild(summary) ? "run.stop.build" : "run.lead.stopped");
        } else if (phase == RunPhase.READY) {
            return texts.get(
                    isBuild(summary) ? "run.lead.built" : "run.lead.ready",
                    Map.of("count", sections.size(), "duration", PlanLabels.formatDuration(summary.elapsed())));
        }
        return summary.current()
                .map(section -> isBuild(summary)
                        ? texts.get(
                                "run.lead.component",
                                Map.of(
                                        "number", sections.indexOf(section) + 1,
                                        "count", sections.size(),
                                        "action", narrator.explanation(section)))
                        : narrator.explanation(section))
                .orElse("");
    }

    private static boolean isBuild(RunSummary summary) {
        return summary.outline().hasComponents() && summary.outline().prepared().operation() == OperationType.BUILD;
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

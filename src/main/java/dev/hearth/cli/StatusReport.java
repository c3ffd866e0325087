// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.domain.cluster.ClusterHealth;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.i18n.HealthText;
import dev.hearth.i18n.Texts;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Collects which steps are in sync with the plan and prints one status line per component. */
final class StatusReport implements Consumer<JournalEntry> {
    private final List<StepInfo> steps;
    private final Set<StepId> preparatorySteps;
    private final Set<StepId> satisfiedSteps = new HashSet<>();
    /**
     * Preparatory steps, such as downloads, whose result is missing only on this workstation. They do not indicate
     * drift in the cluster.
     */
    private final Set<StepId> missingLocally = new HashSet<>();

    StatusReport(Plan plan) {
        this.steps = plan.steps().stream().map(Step::info).toList();
        this.preparatorySteps = plan.steps().stream()
                .filter(Step::isLocalPreparation)
                .map(step -> step.info().id())
                .collect(Collectors.toSet());
    }

    @Override
    public void accept(JournalEntry entry) {
        switch (entry.event()) {
            case RunEvent.StepSatisfied satisfied -> satisfiedSteps.add(satisfied.step());
            case RunEvent.StepWouldAct needed
            when !needed.drifted() && preparatorySteps.contains(needed.step()) -> missingLocally.add(needed.step());
            default -> {
                // Any other step is not in sync.
            }
        }
    }

    boolean isInSync() {
        return steps.stream()
                .map(StepInfo::id)
                .allMatch(step -> satisfiedSteps.contains(step) || missingLocally.contains(step));
    }

    static int toExitCode(ClusterHealth.Level level) {
        return switch (level) {
            case HEALTHY -> ExitCodes.OK;
            case DEGRADED -> ExitCodes.DEGRADED;
            case BROKEN -> ExitCodes.BROKEN;
        };
    }

    void print(ClusterHealth health, Terminal terminal) {
        Set<String> components =
                new LinkedHashSet<>(steps.stream().map(StepInfo::component).toList());
        components.forEach(component -> terminal.printLine("%-16s %s"
                .formatted(
                        terminal.texts().get("component." + component),
                        summarize(component, health, terminal.texts()))));
        terminal.printLine(HealthText.level(health, isInSync(), terminal.texts()));
    }

    private String summarize(String component, ClusterHealth health, Texts texts) {
        List<StepInfo> componentSteps = steps.stream()
                .filter(step -> step.component().equals(component))
                .toList();
        String stepSummary = texts.get(
                "health.steps",
                Map.of(
                        "right",
                                componentSteps.stream()
                                        .filter(step -> satisfiedSteps.contains(step.id()))
                                        .count(),
                        "all", componentSteps.size()));
        ClusterHealth.Workloads workloads = health.workloads().get(component);
        return workloads == null ? stepSummary : stepSummary + ", " + HealthText.workloads(workloads, texts);
    }
}

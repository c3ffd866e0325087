// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.application.CheckHealth;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.VolumeInventory;
import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.message.MessageKey;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.i18n.HealthText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Names the volumes that an operation affects, and afterwards those that are empty and the state of each app. */
final class AppsReport implements Consumer<JournalEntry> {
    private final CheckHealth checkHealth;
    private final Terminal terminal;
    private final Map<StepId, List<PlannedChange>> announced = new HashMap<>();
    private final List<LocalizableMessage> emptyVolumes = new ArrayList<>();

    AppsReport(CheckHealth checkHealth, Terminal terminal) {
        this.checkHealth = checkHealth;
        this.terminal = terminal;
    }

    @Override
    public void accept(JournalEntry entry) {
        switch (entry.event()) {
            case RunEvent.StepActing acting -> announced.putIfAbsent(acting.step(), acting.changes());
            case RunEvent.StepDone done ->
                announced.getOrDefault(done.step(), List.of()).stream()
                        .map(PlannedChange::subject)
                        .filter(subject -> subject instanceof LocalizableMessage.Keyed keyed
                                && keyed.key() == MessageKey.EMPTY_VOLUME)
                        .forEach(emptyVolumes::add);
            default -> {}
        }
    }

    /** @param consequenceKey the text that says what happens to the volumes on these nodes */
    void printBefore(ClusterSpec spec, List<String> nodes, String consequenceKey) throws InterruptedException {
        printBefore(checkHealth.volumes(spec).map(all -> all.on(nodes)), consequenceKey);
    }

    void printBeforeRepair(ClusterSpec spec) throws InterruptedException {
        checkHealth
                .unavailableVolumes(spec)
                .ifPresent(volumes -> printBefore(Optional.of(volumes), "health.volumes.replaced"));
    }

    void printBefore(Optional<VolumeInventory> volumes, String consequenceKey) {
        List<String> lines =
                HealthText.describeVolumes(volumes, terminal.texts().get(consequenceKey), terminal.texts());
        terminal.printText(lines.getFirst());
        lines.stream().skip(1).forEach(line -> terminal.printText("  " + line));
    }

    /** Prints the report if the run changed something, and returns the run's exit code. */
    int printAfter(int exitCode, ClusterSpec spec) throws InterruptedException {
        if (terminal.isJson() || announced.isEmpty()) {
            return exitCode;
        }
        emptyVolumes.forEach(volume -> terminal.printMessage(
                "health.volume.emptied", Map.of("volume", terminal.texts().get(volume))));
        if (exitCode == ExitCodes.OK) {
            try {
                ComponentHealthReport.appLines(checkHealth.apps(spec), terminal.texts())
                        .forEach(terminal::printLine);
            } catch (ProblemException e) {
                terminal.printMessage("health.apps-unknown");
            }
        }
        return exitCode;
    }
}

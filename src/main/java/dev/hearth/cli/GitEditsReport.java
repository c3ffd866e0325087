// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.domain.message.StepFact;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Lists the generated files that the user has edited in Git, as a run found them. */
final class GitEditsReport implements Consumer<JournalEntry> {
    private volatile Optional<StepFact.GitEdits> edits = Optional.empty();

    @Override
    public void accept(JournalEntry entry) {
        Optional<StepFact.GitEdits> found = switch (entry.event()) {
            case RunEvent.StepDone done -> done.evidence().find(StepFact.GitEdits.class);
            case RunEvent.StepSatisfied satisfied -> satisfied.evidence().find(StepFact.GitEdits.class);
            default -> Optional.empty();
        };
        if (found.isPresent()) {
            edits = found;
        }
    }

    void print(Terminal terminal) {
        edits.filter(_ -> !terminal.isJson()).ifPresent(found -> {
            terminal.printMessage("cli.git.edited", Map.of("files", found.files()));
            if (!found.notMerged().isEmpty()) {
                terminal.printMessage("cli.git.not-merged", Map.of("files", found.notMerged()));
            }
        });
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.adapter.storage.ReplicaIncreaseJson;
import dev.hearth.domain.platform.ReplicaIncrease;
import dev.hearth.domain.problem.ProblemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** {@code hearth copies}: shows, pushes or declines the prepared commits that increase replica counts to three. */
final class CopiesCommand {
    private final PlanRunner run;
    private final Terminal terminal;

    CopiesCommand(PlanRunner run, Terminal terminal) {
        this.run = run;
        this.terminal = terminal;
    }

    int execute(Path file, ReplicaIncrease.@Nullable Target push, ReplicaIncrease.@Nullable Target ignore)
            throws ProblemException, InterruptedException {
        if (ignore != null) {
            run.workbench().operations().declineReplicaIncrease(run.spec(), ignore);
            terminal.printMessage("cli.copies.ignored", Map.of());
        }
        if (push == ReplicaIncrease.Target.ARGOCD) {
            enableArgoCdHighAvailability(file);
        } else if (push != null) {
            Optional<String> commit = run.workbench().operations().pushReplicaIncrease(run.spec(), push);
            terminal.printMessage(
                    commit.isPresent() ? "cli.copies.pushed" : "cli.copies.none", Map.of("commit", commit.orElse("")));
        }
        if (push != null || ignore != null) {
            return ExitCodes.OK;
        }
        List<ReplicaIncrease> suggestions = run.workbench().operations().suggestReplicaIncreases(run.spec());
        suggestions.forEach(this::print);
        if (suggestions.isEmpty()) {
            terminal.printMessage("cli.copies.none", Map.of());
        }
        return suggestions.isEmpty() ? ExitCodes.OK : ExitCodes.CHANGES;
    }

    /**
     * Argo CD's own replica counts come from the plan, so the setting is written to the plan file and the next run
     * applies it.
     */
    private void enableArgoCdHighAvailability(Path file) throws ProblemException {
        boolean applicable = ReplicaIncrease.appliesToArgoCd(
                run.spec().platform(), run.spec().nodes().size());
        if (applicable) {
            run.workbench().planFiles().writeHighAvailability(file);
        }
        terminal.printMessage(applicable ? "cli.copies.planned" : "cli.copies.none", Map.of("file", file.toString()));
    }

    /**
     * Prints the suggestions after a node was added. Succeeds even if the repository is unavailable, because the node
     * has joined.
     */
    int suggestAfterAddNode(Path file) throws InterruptedException {
        try {
            for (ReplicaIncrease suggestion : run.workbench().operations().suggestReplicaIncreases(run.spec())) {
                print(suggestion);
                terminal.printMessage(
                        "cli.copies.push",
                        Map.of(
                                "file",
                                file.toString(),
                                "what",
                                suggestion.target().id()));
            }
        } catch (ProblemException e) {
            terminal.printProblem(e.problem());
        }
        return ExitCodes.OK;
    }

    private void print(ReplicaIncrease suggestion) {
        if (run.isJson()) {
            terminal.printLine(
                    new ReplicaIncreaseJson().toLine(run.workbench().clock().instant(), suggestion));
            return;
        }
        terminal.printMessage(
                "cli.copies",
                Map.of(
                        "title",
                        terminal.texts().get("copies." + suggestion.target().id())));
        for (ReplicaIncrease.LineEdit line : suggestion.lines()) {
            terminal.printMessage(
                    "cli.copies.line",
                    Map.of(
                            "path",
                            line.path(),
                            "line",
                            String.valueOf(line.number()),
                            "before",
                            line.before().strip(),
                            "after",
                            line.after().strip()));
        }
    }
}

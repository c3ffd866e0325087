// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app.cli;

import dev.hearth.adapter.store.CopiesJson;
import dev.hearth.domain.platform.MoreCopies;
import dev.hearth.domain.problem.ProblemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Prepared commits for third copies, as text: shown, pushed or declined. */
final class CopiesOffer {
    private final PlanRun run;
    private final Terminal terminal;

    CopiesOffer(PlanRun run, Terminal terminal) {
        this.run = run;
        this.terminal = terminal;
    }

    int answer(Path file, MoreCopies.@Nullable What push, MoreCopies.@Nullable What ignore)
            throws ProblemException, InterruptedException {
        if (ignore != null) {
            run.bench().operations().declineCopies(run.spec(), ignore);
            terminal.say("cli.copies.ignored", Map.of());
        }
        if (push == MoreCopies.What.ARGOCD) {
            plan(file);
        } else if (push != null) {
            Optional<String> commit = run.bench().operations().pushCopies(run.spec(), push);
            terminal.say(
                    commit.isPresent() ? "cli.copies.pushed" : "cli.copies.none", Map.of("commit", commit.orElse("")));
        }
        if (push != null || ignore != null) {
            return ExitCodes.OK;
        }
        List<MoreCopies> offers = run.bench().operations().copies(run.spec());
        offers.forEach(this::print);
        if (offers.isEmpty()) {
            terminal.say("cli.copies.none", Map.of());
        }
        return offers.isEmpty() ? ExitCodes.OK : ExitCodes.CHANGES;
    }

    /** Argo CD follows the plan, so the plan asks for it and a run brings it. */
    private void plan(Path file) throws ProblemException {
        boolean wanted =
                MoreCopies.forArgoCd(run.spec().platform(), run.spec().nodes().size());
        if (wanted) {
            run.bench().planFiles().writeHighAvailability(file);
        }
        terminal.say(wanted ? "cli.copies.planned" : "cli.copies.none", Map.of("file", file.toString()));
    }

    /** The node has joined, whatever the repository says. */
    int afterGrowth(Path file) throws InterruptedException {
        try {
            for (MoreCopies offer : run.bench().operations().copies(run.spec())) {
                print(offer);
                terminal.say(
                        "cli.copies.push",
                        Map.of("file", file.toString(), "what", offer.what().id()));
            }
        } catch (ProblemException e) {
            terminal.problem(e.problem());
        }
        return ExitCodes.OK;
    }

    private void print(MoreCopies offer) {
        if (run.json()) {
            terminal.line(new CopiesJson().line(run.bench().clock().instant(), offer));
            return;
        }
        terminal.say(
                "cli.copies",
                Map.of("title", terminal.texts().get("copies." + offer.what().id())));
        for (MoreCopies.Line line : offer.lines()) {
            terminal.say(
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

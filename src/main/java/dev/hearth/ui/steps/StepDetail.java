// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.steps;

import dev.hearth.engine.state.StepStatus;
import dev.hearth.i18n.ProblemText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Everything known about a step, as display text.
 *
 * @param target the step's node, or the label for steps on the cluster and this computer
 * @param slow whether the step is taking longer than expected
 * @param facts non-empty facts, in display order
 * @param stallCause the problem that appears to stall the step
 * @param problem the reason why the step failed
 */
public record StepDetail(
        int ordinal,
        String title,
        String target,
        StepStatus status,
        boolean slow,
        List<Fact> facts,
        Optional<ProblemText> stallCause,
        Optional<ProblemText> problem) {
    public StepDetail {
        facts = List.copyOf(facts);
    }

    /** Returns whether only the texts of the facts differ, as when only time has passed. */
    boolean differsOnlyInFactTexts(StepDetail other) {
        return facts.stream()
                        .map(Fact::kind)
                        .toList()
                        .equals(other.facts.stream().map(Fact::kind).toList())
                && equals(new StepDetail(
                        other.ordinal,
                        other.title,
                        other.target,
                        other.status,
                        other.slow,
                        facts,
                        other.stallCause,
                        other.problem));
    }

    /** Returns a copy with a fact inserted before the others. */
    public StepDetail withLeadingFact(Fact fact) {
        return new StepDetail(
                ordinal,
                title,
                target,
                status,
                slow,
                Stream.concat(Stream.of(fact), facts.stream()).toList(),
                stallCause,
                problem);
    }

    /**
     * A labelled piece of information.
     *
     * @param kind the name in the text key {@code run.fact.*}
     * @param verbatim whether the text is technical output rather than a sentence
     */
    public record Fact(String kind, String text, boolean verbatim) {}
}

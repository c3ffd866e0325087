// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.arrival;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.text.ProblemText;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Fact;
import dev.hearth.ui.component.ProblemRow;
import dev.hearth.ui.fx.Icon;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.layout.Region;

/** What the dialog of one way shows: first what is asked for, then what was found. */
public interface Face {
    /**
     * What ids and text keys begin with: {@code <words>.title}, {@code .ask}, {@code .asking}, {@code .open} and
     * {@code .found}.
     */
    String words();

    Icon icon();

    /** Height of what changes, in pixels. */
    double height();

    /** What is asked for; the same each time, so that what was entered stays. */
    Region where();

    /** Has the focus at the beginning. */
    Node first();

    /** What was found, as it is now; empty before. It changes with what its way found. */
    Optional<Region> found();

    Way way();

    /** What a plan that was found lacks; nothing is wrong with what is asked for only after it was opened. */
    static Node question(Problem problem, Texts texts) {
        return problem.code() == ProblemCode.FIELD_EMPTY
                ? new Fact(
                        Icon.WOULD_CHANGE,
                        "h-accent",
                        ProblemText.of(problem.with("code", "later"), texts).title())
                : new ProblemRow(problem, texts);
    }
}

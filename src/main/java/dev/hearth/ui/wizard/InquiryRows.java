// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import dev.hearth.text.Texts;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Fact;
import dev.hearth.ui.component.ProblemRow;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.SteadySign;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;

/**
 * What comes of something that a button on a card asked for: a sign while it lasts, then a line, or the problem. Takes
 * no room before.
 */
public final class InquiryRows extends Column {
    private final Texts texts;
    private final String meanwhile;

    /** @param meanwhile said while it lasts */
    public InquiryRows(String id, String meanwhile, Texts texts) {
        super(6);
        this.texts = texts;
        this.meanwhile = meanwhile;
        setId(id);
        managedProperty().bind(visibleProperty());
        setVisible(false);
    }

    /** @param done says what has come of it; empty where that is seen elsewhere */
    public <T> InquiryRows of(ObservableValue<Inquiry.State<T>> inquiry, Function<T, Optional<String>> done) {
        SteadySign.of(inquiry, Inquiry.State::asking, Inquiry.State.none())
                .subscribe(state -> show(state, state.answer().flatMap(done)));
        return this;
    }

    private void show(Inquiry.State<?> state, Optional<String> done) {
        List<Node> rows = state.asking()
                ? List.of(new Fact(Icon.LOOKING, "h-running", meanwhile, "h-small"))
                : state.problem()
                        .<List<Node>>map(problem -> List.of(new ProblemRow(problem, texts)))
                        .orElseGet(() -> done.<Node>map(words -> new Fact(Icon.OK, "h-done", words, "h-small")).stream()
                                .toList());
        getChildren().setAll(rows);
        setVisible(!rows.isEmpty());
    }
}

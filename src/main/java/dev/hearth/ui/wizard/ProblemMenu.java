// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import atlantafx.base.theme.Styles;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.text.ProblemText;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.ProblemRow;
import dev.hearth.ui.fx.Icon;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javafx.geometry.Side;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;

/** How many problems a page has, and on request each of them, which leads to its field. */
final class ProblemMenu extends MenuButton {
    private final Texts texts;
    private final Consumer<Problem> lead;
    private List<Problem> shown = List.of();

    ProblemMenu(Texts texts, Consumer<Problem> lead) {
        this.texts = texts;
        this.lead = lead;
        setId("problem-count");
        setPopupSide(Side.TOP);
        setMinWidth(USE_PREF_SIZE);
        getStyleClass().addAll(Styles.FLAT, "h-problem-count");
        accessibleTextProperty().bind(textProperty());
        setAccessibleHelp(texts.get("help.problem-count"));
    }

    /** @param complete whether nothing is missing either */
    void show(List<Problem> found, boolean complete) {
        boolean blocking = found.stream().anyMatch(Problem::blocks);
        setText(
                found.isEmpty()
                        ? texts.get(complete ? "footer.problems.none" : "footer.problems.open")
                        : found.size() == 1
                                ? texts.get("footer.problems.one")
                                : texts.get("footer.problems.many", Map.of("count", String.valueOf(found.size()))));
        String style = found.isEmpty() ? "h-muted" : blocking ? "h-failed" : "h-warn";
        getStyleClass().removeAll("h-muted", "h-failed", "h-warn");
        getStyleClass().add(style);
        setGraphic(found.isEmpty() ? null : (blocking ? Icon.ERROR : Icon.WARNING).picture(style));
        setDisable(found.isEmpty());
        if (!found.equals(shown)) {
            shown = List.copyOf(found);
            List<ProblemText> words = found.stream()
                    .map(problem -> ProblemText.of(problem, texts))
                    .toList();
            getItems()
                    .setAll(IntStream.range(0, found.size())
                            .mapToObj(at -> item(found.get(at), words.get(at), words))
                            .toList());
        }
    }

    /** By its title, or by what was found where that says nothing of its own: each empty field is called the same. */
    private MenuItem item(Problem problem, ProblemText words, List<ProblemText> all) {
        boolean own = problem.code() != ProblemCode.FIELD_EMPTY
                && all.stream()
                                .filter(other -> other.title().equals(words.title()))
                                .count()
                        == 1;
        MenuItem item = new MenuItem(
                own ? words.title() : words.found(),
                ProblemRow.icon(problem.severity()).picture(ProblemRow.style(problem.severity())));
        item.setMnemonicParsing(false);
        item.setOnAction(event -> lead.accept(problem));
        return item;
    }
}

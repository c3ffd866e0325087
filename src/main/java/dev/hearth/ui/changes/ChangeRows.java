// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.changes;

import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.Plan;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Words;
import dev.hearth.ui.fx.Fonts;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.Ruler;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** Changes in verbs, by place and component. */
public final class ChangeRows {
    /** Of the style class h-small, in pixels. */
    private static final double SMALL = 12;

    private static final double USUAL = 14;

    private final ChangeWords words;
    private final double width;
    private final double verbs;

    /** @param plan whose components stand in one column */
    public ChangeRows(Plan plan, Texts texts) {
        this.words = new ChangeWords(texts);
        this.width = Ruler.widest(
                plan.steps().stream()
                        .map(step -> words.component(step.info().component()))
                        .distinct()
                        .toList(),
                Fonts.TEXT,
                SMALL);
        this.verbs = Ruler.widest(
                Arrays.stream(Change.Verb.values()).map(words::verb).toList(), Fonts.MEDIUM, USUAL);
    }

    /** One for each place. */
    public List<Node> of(Dry dry) {
        return dry.changes().entrySet().stream()
                .map(each -> place(each.getKey(), each.getValue()))
                .toList();
    }

    private Node place(String place, Map<String, List<Change>> byComponent) {
        return new Column(4, head(place), rows(byComponent));
    }

    /** A place's picture and name. */
    public HBox head(String place) {
        Icon icon = place.equals("desktop") ? Icon.COMPUTER : words.known(place) ? Icon.CLUSTER : Icon.NODE;
        HBox head = new HBox(8, icon.picture("h-accent"), Words.line(words.place(place), "h-strong"));
        head.setAlignment(Pos.CENTER_LEFT);
        return head;
    }

    /** What is changed at one place, by component. */
    public VBox rows(Map<String, List<Change>> byComponent) {
        VBox rows = new Column(4);
        byComponent.forEach((component, changes) -> {
            Label left = Words.line(words.component(component), "h-small", "h-muted");
            left.setMinWidth(width);
            left.setPrefWidth(width);
            VBox verbs = new Column(3);
            changes.forEach(change -> verbs.getChildren().add(verb(change)));
            HBox.setHgrow(verbs, Priority.ALWAYS);
            HBox row = new HBox(12, left, verbs);
            row.getStyleClass().add("h-change-row");
            rows.getChildren().add(row);
        });
        return rows;
    }

    private Node verb(Change change) {
        String word = words.verb(change.verb());
        Label verb = Words.line(word, "h-medium", change.verb() == Change.Verb.REMOVE ? "h-failed" : "h-accent");
        verb.setMinWidth(verbs);
        Label subject = Words.of(words.subject(change), "h-mono", "h-small", "h-subject");
        HBox.setHgrow(subject, Priority.ALWAYS);
        HBox row = new HBox(10, verb, subject);
        row.setAlignment(Pos.TOP_LEFT);
        row.setAccessibleText(word + " " + words.subject(change));
        return row;
    }
}

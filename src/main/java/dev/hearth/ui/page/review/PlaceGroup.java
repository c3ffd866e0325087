// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.engine.plan.Change;
import dev.hearth.text.Texts;
import dev.hearth.ui.changes.ChangeRows;
import dev.hearth.ui.changes.ChangeWords;
import dev.hearth.ui.changes.Dry;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Fact;
import dev.hearth.ui.component.FoldButton;
import dev.hearth.ui.component.Words;
import dev.hearth.ui.fx.Icon;
import java.util.List;
import java.util.Map;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/**
 * The changes at one place, which fold. It stays the same one while the plan is looked at, so that it keeps the focus
 * and how it is folded.
 */
final class PlaceGroup extends Column {
    private final ChangeRows rows;
    private final Texts texts;
    private final VBox body = new Column(4);
    private final Label count = Words.line("", "h-small", "h-muted");
    /** Seen when the rest is folded, too. */
    private final Fact reboot;

    private final FoldButton fold;
    private Map<String, List<Change>> shown = Map.of();

    /** @param login as whom Hearth works there; empty where it does not log in */
    PlaceGroup(String place, String login, ChangeRows rows, Texts texts) {
        super(4);
        this.rows = rows;
        this.texts = texts;
        setId("changes-" + place);
        Map<String, String> name = Map.of("place", new ChangeWords(texts).place(place));
        fold = new FoldButton(
                "fold-" + place,
                texts.get("review.changes.unfold", name),
                texts.get("review.changes.fold", name),
                false,
                body);
        HBox title = rows.head(place);
        title.getChildren().addAll(count, Words.gap(), Words.line(login, "h-small", "h-muted"));
        HBox.setHgrow(title, Priority.ALWAYS);
        HBox head = new HBox(8, title, fold);
        head.setAlignment(Pos.CENTER_LEFT);
        title.setOnMouseClicked(click -> {
            if (click.getButton() == MouseButton.PRIMARY) {
                fold.fire();
            }
        });
        reboot = new Fact(Icon.WARNING, "h-warn", texts.get("review.changes.reboot"), "h-small");
        reboot.setId("restarts-" + place);
        reboot.managedProperty().bind(reboot.visibleProperty());
        getChildren().addAll(head, reboot, body);
    }

    void open(boolean yes) {
        fold.openProperty().set(yes);
    }

    void show(Map<String, List<Change>> byComponent) {
        if (byComponent.equals(shown)) {
            return;
        }
        shown = byComponent;
        int some = Dry.count(Map.of("", byComponent));
        count.setText(texts.get(
                some == 1 ? "review.changes.count.one" : "review.changes.count",
                Map.of("count", String.valueOf(some))));
        reboot.setVisible(Dry.restarts(byComponent));
        body.getChildren().setAll(rows.rows(byComponent));
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import atlantafx.base.theme.Styles;
import dev.hearth.domain.platform.MoreCopies;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Buttons;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.ProblemRow;
import dev.hearth.ui.component.Words;
import dev.hearth.ui.fx.Icon;
import java.util.Map;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** Each prepared commit with the lines that it changes, to push or to decline; not there while there is none. */
final class CopiesCard extends Column {
    private static final int LINES = 3;

    private final CopiesViewModel model;
    private final Texts texts;

    CopiesCard(CopiesViewModel model) {
        super(8);
        this.model = model;
        this.texts = model.texts();
        setId("cluster-copies");
        getStyleClass().addAll("h-card", "run-header");
        managedProperty().bind(visibleProperty());
        model.stateProperty().subscribe(this::show);
    }

    private void show(CopiesViewModel.State state) {
        getChildren()
                .setAll(state.offers().stream()
                        .map(offer -> row(offer, state.busy()))
                        .toList());
        state.pushed()
                .ifPresent(commit -> getChildren()
                        .add(Words.of(texts.get("cli.copies.pushed", Map.of("commit", commit)), "h-small", "h-done")));
        state.problem().ifPresent(problem -> getChildren().add(new ProblemRow(problem, texts)));
        setVisible(!getChildren().isEmpty());
    }

    private Node row(MoreCopies offer, boolean busy) {
        String id = "copies-" + offer.what().id();
        VBox text = new Column(2, Words.of(texts.get("copies." + offer.what().id())));
        offer.lines().stream().limit(LINES).forEach(line -> {
            Label change = Words.line(
                    texts.get(
                            "copies.line",
                            Map.of(
                                    "path",
                                    line.path(),
                                    "line",
                                    String.valueOf(line.number()),
                                    "before",
                                    line.before().strip(),
                                    "after",
                                    line.after().strip())),
                    "h-mono",
                    "h-small",
                    "h-muted");
            change.setMinWidth(0);
            text.getChildren().add(change);
        });
        if (offer.lines().size() > LINES) {
            text.getChildren()
                    .add(Words.line(
                            texts.get(
                                    "copies.more",
                                    Map.of("count", String.valueOf(offer.lines().size() - LINES))),
                            "h-small",
                            "h-muted"));
        }
        text.setAlignment(Pos.CENTER_LEFT);
        HBox.setHgrow(text, Priority.ALWAYS);
        boolean planned = offer.what() == MoreCopies.What.ARGOCD;
        Button push = Buttons.of(
                id + "-push",
                planned ? Icon.LIST : Icon.GIT,
                texts.get(planned ? "copies.plan" : "copies.push"),
                () -> model.push(offer),
                "small");
        Button decline = Buttons.of(
                id + "-decline",
                Icon.CANCELLED,
                texts.get("copies.decline"),
                () -> model.decline(offer),
                "small",
                Styles.FLAT);
        Buttons.says(push, texts.get(planned ? "help.copies-plan" : "help.copies-push"));
        Buttons.says(decline, texts.get("help.copies-decline"));
        for (Button button : new Button[] {push, decline}) {
            button.setMinWidth(Region.USE_PREF_SIZE);
            button.setDisable(busy);
            button.setAccessibleText(
                    button.getText() + ": " + texts.get("copies." + offer.what().id()));
        }
        HBox row = new HBox(10, Icon.INFO.picture("h-running"), text, push, decline);
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }
}

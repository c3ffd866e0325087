// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import dev.hearth.i18n.Texts;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** Lays out a page that has a form on the left and help on the right, or below the form in a narrow window. */
public final class FormPage {

    private static final double FORM_WIDTH = 600;
    private static final double HELP_WIDTH = 340;

    private FormPage() {}

    /** Creates the page. Its text keys are {@code <key>.heading} and {@code <key>.lead}. */
    public static ScrollPane of(String key, Texts texts, List<Node> form, List<Node> help) {
        ResponsiveColumns columns =
                new ResponsiveColumns(column(form, FORM_WIDTH), column(help, HELP_WIDTH), FORM_WIDTH + HELP_WIDTH + 20);
        return ScrollablePage.wrap(
                new VBox(14, new PageHeader(texts.get(key + ".heading"), texts.get(key + ".lead")), columns));
    }

    private static VBox column(List<Node> cards, double width) {
        VBox column = new VBox(14, cards.toArray(Node[]::new));
        column.setMinWidth(width);
        column.setPrefWidth(width);
        HBox.setHgrow(column, Priority.ALWAYS);
        return column;
    }

    public static VBox card(Node... rows) {
        VBox card = new VBox(9, rows);
        card.getStyleClass().add("h-card");
        card.managedProperty().bind(card.visibleProperty());
        return card;
    }

    /** Creates a card with a title and one paragraph for each text key. */
    public static VBox helpCard(Texts texts, String titleKey, String... paragraphKeys) {
        VBox card = card(Labels.wrapping(texts.get(titleKey), "h-strong"));
        for (String key : paragraphKeys) {
            card.getChildren().add(paragraph(texts.get(key)));
        }
        return card;
    }

    public static Label paragraph(String text) {
        return Labels.wrapping(text, "h-muted", "form-help");
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.Problem;
import dev.hearth.ui.component.Card;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Ui;
import java.util.List;
import java.util.stream.Stream;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class PiecesTest {
    private final Label between = new Label("between");
    private final Card first = Ui.get(() -> new Card(Icon.CLUSTER, "first"));
    private final Card last = Ui.get(() -> new Card(Icon.CLUSTER, "last"));
    private final VBox column = new VBox(first, between, last);
    private final ScrollPane view = Ui.get(() -> new ScrollPane(column));
    private final StackPane area = new StackPane();

    private final class Some implements Page, PageLogic {
        @Override
        public PageLogic logic() {
            return this;
        }

        @Override
        public Node view() {
            return view;
        }

        @Override
        public PageId id() {
            return PageId.GIT;
        }

        @Override
        public ObservableValue<List<Problem>> problems() {
            return new SimpleObjectProperty<>(List.of());
        }
    }

    private Pieces begin() {
        assertEquals(area, new Scene(area, 400, 300).getRoot());
        return new Pieces(area, new Some());
    }

    @Test
    void aPageIsDrawnAFewControlsAtATimeAndIsWholeAtTheEnd() {
        Ui.run(() -> {
            List<Label> labels = Stream.generate(() -> new Label("some"))
                    .limit(4 * Pieces.AT_ONCE)
                    .toList();
            last.getChildren()
                    .addAll(
                            new VBox(labels.subList(0, 3).toArray(Node[]::new)),
                            new VBox(labels.subList(3, labels.size()).toArray(Node[]::new)));
            List<Node> parts = List.copyOf(last.getChildren());
            Pieces pieces = begin();
            assertFalse(
                    column.getChildren().contains(first) || column.getChildren().contains(last));
            long undrawn = undrawn(labels);
            assertEquals(labels.size(), undrawn);
            while (pieces.next()) {
                long left = undrawn(labels);
                assertTrue(undrawn - left <= Pieces.AT_ONCE, (undrawn - left) + " at once");
                undrawn = left;
            }
            pieces.end();
            assertEquals(0, Pieces.undrawn(view));
            whole(List.of(first, between, last));
            assertEquals(parts, last.getChildren());
            last.getChildren().add(new Label("came later"));
            assertEquals(1, Pieces.undrawn(view));
        });
    }

    private static long undrawn(List<Label> labels) {
        return labels.stream().filter(label -> label.getSkin() == null).count();
    }

    @Test
    void whoNeedsThePageBeforeItIsReadyGetsAllOfIt() {
        Ui.run(() -> {
            begin().end();
            whole(List.of(first, between, last));
        });
    }

    @Test
    void aPageThatRearrangesItselfMeanwhileHasTheLastWord() {
        Ui.run(() -> {
            Pieces pieces = begin();
            column.getChildren().setAll(last, between);
            pieces.end();
            whole(List.of(last, between));
        });
    }

    private void whole(List<Node> parts) {
        assertEquals(parts, column.getChildren());
        assertEquals(List.of(), area.getChildren());
        assertTrue(view.isVisible() && view.isManaged());
    }
}

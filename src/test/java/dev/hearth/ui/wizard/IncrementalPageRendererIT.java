// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.Problem;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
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
class IncrementalPageRendererIT {
    private final Label between = new Label("between");
    private final Card first = Fx.get(() -> new Card(Icon.CLUSTER, "first"));
    private final Card last = Fx.get(() -> new Card(Icon.CLUSTER, "last"));
    private final VBox column = new VBox(first, between, last);
    private final ScrollPane view = Fx.get(() -> new ScrollPane(column));
    private final StackPane area = new StackPane();

    private final class StubPage implements WizardPage, PageModel {
        @Override
        public PageModel pageModel() {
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

    private IncrementalPageRenderer startRendering() {
        assertEquals(area, new Scene(area, 400, 300).getRoot());
        return new IncrementalPageRenderer(area, new StubPage());
    }

    @Test
    void rendersFewControlsPerChunkAndRestoresPage() {
        Fx.run(() -> {
            List<Label> labels = Stream.generate(() -> new Label("some"))
                    .limit(4 * IncrementalPageRenderer.CONTROLS_PER_CHUNK)
                    .toList();
            last.getChildren()
                    .addAll(
                            new VBox(labels.subList(0, 3).toArray(Node[]::new)),
                            new VBox(labels.subList(3, labels.size()).toArray(Node[]::new)));
            List<Node> children = List.copyOf(last.getChildren());
            IncrementalPageRenderer renderer = startRendering();
            assertFalse(
                    column.getChildren().contains(first) || column.getChildren().contains(last));
            long unrendered = countUnrendered(labels);
            assertEquals(labels.size(), unrendered);
            while (renderer.renderNextChunk()) {
                long remaining = countUnrendered(labels);
                assertTrue(
                        unrendered - remaining <= IncrementalPageRenderer.CONTROLS_PER_CHUNK,
                        (unrendered - remaining) + " at once");
                unrendered = remaining;
            }
            renderer.finish();
            assertEquals(0, IncrementalPageRenderer.countUnrendered(view));
            assertRestored(List.of(first, between, last));
            assertEquals(children, last.getChildren());
            last.getChildren().add(new Label("came later"));
            assertEquals(1, IncrementalPageRenderer.countUnrendered(view));
        });
    }

    private static long countUnrendered(List<Label> labels) {
        return labels.stream().filter(label -> label.getSkin() == null).count();
    }

    @Test
    void restoresWholePageWhenFinishedEarly() {
        Fx.run(() -> {
            startRendering().finish();
            assertRestored(List.of(first, between, last));
        });
    }

    @Test
    void keepsRearrangementMadeDuringRendering() {
        Fx.run(() -> {
            IncrementalPageRenderer renderer = startRendering();
            column.getChildren().setAll(last, between);
            renderer.finish();
            assertRestored(List.of(last, between));
        });
    }

    private void assertRestored(List<Node> children) {
        assertEquals(children, column.getChildren());
        assertEquals(List.of(), area.getChildren());
        assertTrue(view.isVisible() && view.isManaged());
    }
}

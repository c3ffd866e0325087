// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import java.util.function.Supplier;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class UncachedScrollPaneIT {
    @Test
    void doesNotCacheViewport() {
        assertTrue(
                isViewportCached(() -> new ScrollPane(new Label("text"))),
                "the standard ScrollPane caches its viewport; if it no longer does, UncachedScrollPane can be removed");
        assertFalse(isViewportCached(() -> new UncachedScrollPane(new Label("text"))));
    }

    private static boolean isViewportCached(Supplier<ScrollPane> factory) {
        return Fx.get(() -> {
            ScrollPane pane = factory.get();
            new Scene(pane).getRoot().applyCss();
            return pane.lookup(".viewport").isCache();
        });
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.kit;

import com.sun.javafx.scene.SceneHelper;
import com.sun.javafx.tk.CompletionListener;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import javafx.application.Platform;
import javafx.collections.ListChangeListener;
import javafx.scene.Scene;
import javafx.stage.Window;

/**
 * Frames of windows that nobody sees are not drawn: that was a tenth of all work of the tests. Style, layout and pulses
 * go on, and a snapshot draws by itself. JavaFX has no setting for it.
 */
final class Unpainted {
    private static final String QUANTUM = "com.sun.javafx.tk.quantum.";

    private Unpainted() {}

    /** From now on, every window; on the window's thread. */
    static void windows() {
        Window.getWindows().addListener((ListChangeListener<Window>) change -> {
            while (change.next()) {
                // its scene has a peer when it is shown
                change.getAddedSubList().forEach(window -> Platform.runLater(() -> leave(window.getScene())));
            }
        });
    }

    private static void leave(Scene scene) {
        Object peer = scene == null ? null : SceneHelper.getPeer(scene);
        if (peer == null) {
            return;
        }
        try {
            Class<?> type = Class.forName(QUANTUM + "GlassScene");
            Method painting = type.getDeclaredMethod("setPainting", boolean.class);
            Method collector = Class.forName(QUANTUM + "PaintCollector").getDeclaredMethod("getInstance");
            Constructor<?> job = Class.forName(QUANTUM + "PaintRenderJob")
                    .getDeclaredConstructor(type, CompletionListener.class, Runnable.class);
            Field field = peer.getClass().getDeclaredField("paintRenderJob");
            AccessibleObject.setAccessible(new AccessibleObject[] {painting, collector, job, field}, true);
            field.set(peer, job.newInstance(peer, collector.invoke(null), (Runnable) () -> done(painting, peer)));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("another JavaFX", e);
        }
    }

    private static void done(Method painting, Object peer) {
        try {
            painting.invoke(peer, false);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("another JavaFX", e);
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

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
 * Disables the rendering of headless windows, which takes a tenth of the total test time. CSS, layout and pulses still
 * run, and snapshots render on their own. JavaFX has no setting for this.
 */
final class PaintSuppressor {
    private static final String QUANTUM = "com.sun.javafx.tk.quantum.";

    private PaintSuppressor() {}

    /** Disables rendering for all windows shown from this point on. Call on the FX thread. */
    static void install() {
        Window.getWindows().addListener((ListChangeListener<Window>) change -> {
            while (change.next()) {
                // The scene has a peer only once it is shown.
                change.getAddedSubList().forEach(window -> Platform.runLater(() -> disablePainting(window.getScene())));
            }
        });
    }

    private static void disablePainting(Scene scene) {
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
            field.set(peer, job.newInstance(peer, collector.invoke(null), (Runnable)
                    () -> finishPainting(painting, peer)));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("The internals of this JavaFX version are not supported", e);
        }
    }

    private static void finishPainting(Method painting, Object peer) {
        try {
            painting.invoke(peer, false);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("The internals of this JavaFX version are not supported", e);
        }
    }
}

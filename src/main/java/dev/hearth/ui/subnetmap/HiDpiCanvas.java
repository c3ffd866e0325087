// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.subnetmap;

import java.util.stream.DoubleStream;
import javafx.scene.Scene;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.layout.Region;
import javafx.scene.transform.Scale;
import javafx.stage.Screen;
import javafx.stage.Window;

/**
 * A canvas with exactly one pixel per physical screen pixel. JavaFX sizes a canvas for the highest scale of the screens
 * present at its creation, rounded up (OpenJFX, NGCanvas), and stretches it to the scale of the window's screen. That
 * blurs lines and text at 150 %, or on a screen that is connected later.
 */
class HiDpiCanvas extends Region {
    private final Canvas canvas = new Canvas();
    private final Scale inverseScale = new Scale(1, 1);
    private final double backingScale = Math.ceil(Screen.getScreens().stream()
            .flatMapToDouble(screen -> DoubleStream.of(screen.getOutputScaleX(), screen.getOutputScaleY()))
            .max()
            .orElse(1));

    /** Creates an unmanaged canvas. The parent sets its size. */
    HiDpiCanvas() {
        setManaged(false);
        canvas.setManaged(false);
        canvas.setMouseTransparent(true);
        canvas.getTransforms().add(inverseScale);
        getChildren().add(canvas);
    }

    /** Returns the number of physical pixels per logical pixel. */
    final double renderScale() {
        Scene scene = getScene();
        Window window = scene == null ? null : scene.getWindow();
        return window == null ? 1 : window.getRenderScaleX();
    }

    /** Clears the canvas, resizes it to this region, and returns a context that draws in logical pixels. */
    final GraphicsContext clearAndGetGraphics() {
        double factor = renderScale() / backingScale;
        canvas.setWidth(getWidth() * factor);
        canvas.setHeight(getHeight() * factor);
        inverseScale.setX(1 / factor);
        inverseScale.setY(1 / factor);
        GraphicsContext graphics = canvas.getGraphicsContext2D();
        graphics.setTransform(factor, 0, 0, factor, 0, 0);
        graphics.clearRect(0, 0, getWidth(), getHeight());
        return graphics;
    }
}

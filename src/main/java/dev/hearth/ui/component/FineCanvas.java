// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.component;

import java.util.stream.DoubleStream;
import javafx.scene.Scene;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.layout.Region;
import javafx.scene.transform.Scale;
import javafx.stage.Screen;
import javafx.stage.Window;

/**
 * A canvas that has a pixel for each of the screen's. The toolkit gives a canvas as many as the finest screen has that
 * is there when it is made, rounded up (OpenJFX, NGCanvas), and stretches that to what the window's screen has: at 150
 * %, or on a screen that came later, lines and letters are blurred.
 */
class FineCanvas extends Region {
    private final Canvas canvas = new Canvas();
    private final Scale stretched = new Scale(1, 1);
    private final double given = Math.ceil(Screen.getScreens().stream()
            .flatMapToDouble(screen -> DoubleStream.of(screen.getOutputScaleX(), screen.getOutputScaleY()))
            .max()
            .orElse(1));

    /** Whoever it is in gives it its size. */
    FineCanvas() {
        setManaged(false);
        canvas.setManaged(false);
        canvas.setMouseTransparent(true);
        canvas.getTransforms().add(stretched);
        getChildren().add(canvas);
    }

    /** How many pixels of the screen one of the window's is. */
    final double fineness() {
        Scene scene = getScene();
        Window window = scene == null ? null : scene.getWindow();
        return window == null ? 1 : window.getRenderScaleX();
    }

    /** For an empty canvas as large as this is now; it draws in the window's pixels. */
    final GraphicsContext pen() {
        double by = fineness() / given;
        canvas.setWidth(getWidth() * by);
        canvas.setHeight(getHeight() * by);
        stretched.setX(1 / by);
        stretched.setY(1 / by);
        GraphicsContext pen = canvas.getGraphicsContext2D();
        pen.setTransform(by, 0, 0, by, 0, 0);
        pen.clearRect(0, 0, getWidth(), getHeight());
        return pen;
    }
}

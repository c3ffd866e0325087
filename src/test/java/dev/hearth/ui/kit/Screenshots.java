// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.kit;

import dev.hearth.ui.fx.Theme;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.awt.image.DataBufferInt;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.SnapshotParameters;
import javafx.scene.control.TextArea;
import javafx.scene.control.TreeView;
import javafx.scene.image.PixelFormat;
import javafx.scene.image.WritableImage;
import javafx.scene.robot.Robot;
import javafx.scene.transform.Transform;
import javafx.stage.Stage;
import javafx.stage.Window;
import javax.imageio.ImageIO;

/** Pictures of scenes as {@code screenshots/NAME-light.png} and {@code NAME-dark.png}. */
public final class Screenshots {
    /** The size that pages are designed for, in pixels. */
    public static final int WIDTH = 1280;

    public static final int HEIGHT = 800;

    private static final Path FOLDER = Path.of("screenshots");
    /** Of 255: an edge that is half a pixel further. */
    private static final int FAINT = 24;
    /** Of 255: another rounding. */
    private static final int ROUNDING = 2;

    private Screenshots() {}

    /** In both themes at 1280x800. */
    public static void take(String name, Supplier<? extends Parent> root) {
        take(name, root, WIDTH, HEIGHT, scene -> {});
    }

    /** @param prepare brings the shown scene into the wanted state, on the window's thread */
    public static void take(
            String name, Supplier<? extends Parent> root, int width, int height, Consumer<Scene> prepare) {
        Stage stage = Ui.get(() -> show(Theme.LIGHT, root.get(), width, height));
        Ui.run(() -> prepare.accept(stage.getScene()));
        both(stage, name, theme -> {});
        Ui.run(stage::close);
    }

    /**
     * Of a window that is shown already, in both themes. The one that it wears comes first: another style sheet for all
     * that is there is what takes longest.
     *
     * @param told hears of the theme, on the window's thread
     */
    public static void both(Window window, String name, Consumer<Theme> told) {
        Scene scene = window.getScene();
        Theme worn = Theme.of(scene);
        for (Theme theme : List.of(worn, worn.other())) {
            Ui.run(() -> {
                theme.applyTo(scene);
                told.accept(theme);
            });
            write(scene, name, theme);
        }
    }

    /** Of a scene that is shown already, with as many pixels as its window draws. */
    public static void write(Scene scene, String name, Theme theme) {
        if (Ui.get(() -> scene.getFocusOwner() == null)) {
            // The next frame gives it to whoever comes first.
            frame(scene);
        }
        settle(scene.getWindow());
        Ui.run(() -> {
            // A tree indents a row by what it had measured when the row came, a text area is as high as its rows were
            // at first; now all is measured.
            scene.getRoot().lookupAll(".tree-view").forEach(tree -> ((TreeView<?>) tree).refresh());
            scene.getRoot().lookupAll(".text-area").forEach(area -> again((TextArea) area));
        });
        settle(scene.getWindow());
        Ui.run(() -> {
            measure(scene.getRoot());
            // It may rest on something, or on what was there before all had its place.
            new Robot().mouseMove(0, 0);
        });
        if (Ui.get(() -> scene.getRoot().lookupAll(".button").stream().anyMatch(Node::isHover))) {
            // Every window is entered at its corner when it is made, where all buttons still are; the next frame looks
            // again who is there.
            frame(scene);
        }
        settle(scene.getWindow());
        WritableImage image = Ui.get(() -> {
            SnapshotParameters pixels = new SnapshotParameters();
            pixels.setTransform(Transform.scale(
                    scene.getWindow().getRenderScaleX(), scene.getWindow().getRenderScaleY()));
            return scene.getRoot().snapshot(pixels, null);
        });
        try {
            Files.createDirectories(FOLDER);
            Path file = FOLDER.resolve(name + "-" + theme.name().toLowerCase(Locale.ROOT) + ".png");
            BufferedImage taken = buffered(image);
            if (!(Files.exists(file) && same(ImageIO.read(file.toFile()), taken))
                    && !ImageIO.write(taken, "png", file.toFile())) {
                throw new IOException("no writer for PNG");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Its rows are measured when their number changes. */
    private static void again(TextArea area) {
        int rows = area.getPrefRowCount();
        area.setPrefRowCount(rows + 1);
        area.setPrefRowCount(rows);
    }

    private static void frame(Scene scene) {
        CountDownLatch drawn = new CountDownLatch(1);
        Runnable told = drawn::countDown;
        Ui.run(() -> {
            scene.addPostLayoutPulseListener(told);
            Platform.requestNextPulse();
        });
        Ui.await("the next frame", () -> drawn.getCount() == 0);
        Ui.run(() -> scene.removePostLayoutPulseListener(told));
    }

    /** Shows a scene in a theme; the toolkit's screen bears no more than 1280x800. */
    public static Stage show(Theme theme, Parent root, int width, int height) {
        Scene scene = new Scene(root, width, height);
        theme.applyTo(scene);
        Stage stage = new Stage();
        stage.setScene(scene);
        stage.show();
        return stage;
    }

    /** Style and layout that a change asked for are done, and so is what they asked for in turn. */
    public static void settle(Window stage) {
        for (int i = 0; i < 3; i++) {
            Ui.run(() -> {
                Ui.style(stage.getScene());
                stage.getScene().getRoot().layout();
            });
        }
    }

    /** All sizes are asked for anew in the next layout: some are remembered from before all styles were there. */
    static void measure(Parent parent) {
        parent.getChildrenUnmodifiable().stream()
                .filter(Parent.class::isInstance)
                .map(Parent.class::cast)
                .forEach(Screenshots::measure);
        parent.requestLayout();
    }

    /**
     * Whether nobody could tell them apart: the edge of a card falls between two pixels, and the toolkit does not round
     * it the same way each time, which draws a row of them with more or less of the card. So it is with the colours of
     * dimmed words.
     */
    static boolean same(BufferedImage one, BufferedImage other) {
        int width = one.getWidth();
        if (width != other.getWidth() || one.getHeight() != other.getHeight()) {
            return false;
        }
        int odd = 0;
        int[] all = pixels(one);
        int[] others = pixels(other);
        for (int i = 0; i < all.length; i++) {
            if (all[i] != others[i] && !alike(all[i], others[i], ROUNDING)) {
                odd++;
                if (odd > width
                        || !(alike(all[i], others[i], FAINT)
                                || edge(all, others, i, width)
                                || edge(all, others, i, 1))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Whether both have there some mixture of what is on either side, where they are alike. */
    private static boolean edge(int[] all, int[] others, int at, int step) {
        if (at < step
                || at + step >= all.length
                || !alike(all[at - step], others[at - step], FAINT)
                || !alike(all[at + step], others[at + step], FAINT)) {
            return false;
        }
        return IntStream.of(0, 8, 16).allMatch(shift -> {
            int before = all[at - step] >> shift & 0xff;
            int after = all[at + step] >> shift & 0xff;
            return IntStream.of(all[at], others[at])
                    .map(colour -> colour >> shift & 0xff)
                    .allMatch(
                            part -> part >= Math.min(before, after) - FAINT && part <= Math.max(before, after) + FAINT);
        });
    }

    private static boolean alike(int one, int other, int most) {
        for (int shift = 0; shift < 24; shift += 8) {
            if (Math.abs((one >> shift & 0xff) - (other >> shift & 0xff)) > most) {
                return false;
            }
        }
        return true;
    }

    /** A file's colours lie in another order; drawn over, they are turned round all at once. */
    private static int[] pixels(BufferedImage image) {
        BufferedImage result = new BufferedImage(image.getWidth(), image.getHeight(), BufferedImage.TYPE_INT_RGB);
        Graphics2D canvas = result.createGraphics();
        canvas.drawImage(image, 0, 0, null);
        canvas.dispose();
        return ((DataBufferInt) result.getRaster().getDataBuffer()).getData();
    }

    private static BufferedImage buffered(WritableImage image) {
        int width = (int) image.getWidth();
        int height = (int) image.getHeight();
        int[] pixels = new int[width * height];
        image.getPixelReader().getPixels(0, 0, width, height, PixelFormat.getIntArgbInstance(), pixels, 0, width);
        BufferedImage result = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        result.getRaster().setDataElements(0, 0, width, height, pixels);
        return result;
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.subnetmap;

import dev.hearth.domain.network.AddressMap;
import java.nio.IntBuffer;
import java.util.Arrays;
import java.util.List;
import javafx.scene.image.Image;
import javafx.scene.image.PixelBuffer;
import javafx.scene.image.PixelFormat;
import javafx.scene.image.WritableImage;
import org.jspecify.annotations.Nullable;

/**
 * Renders grids that have too many cells to draw individually. It writes pixels into one buffer, which is reused while
 * its size is unchanged. Conflicts are hatched in the owner's colour and the conflict colour.
 */
final class MapRasterizer {
    /** The minimum size of a single address in pixels, even if cells are smaller. */
    static final int MIN_POINT_SIZE = 3;

    private static final int HATCH_WIDTH = 3;

    private int width;
    private int height;
    private int[] pixels = {};
    private int[] plain = {};
    private int[] hatched = {};
    private int[] columns = {};
    private @Nullable PixelBuffer<IntBuffer> buffer;
    private @Nullable WritableImage image;

    /**
     * Renders the cells.
     *
     * @param scale physical pixels per logical pixel
     */
    Image paint(List<AddressMap.Segment> runs, MapGeometry geometry, MapPalette palette, double scale) {
        int newWidth = Math.max(1, (int) Math.round(geometry.width() * scale));
        int newHeight = Math.max(1, (int) Math.round(geometry.height() * scale));
        WritableImage result =
                image == null || newWidth != width || newHeight != height ? allocate(newWidth, newHeight) : image;
        computeCellColours(runs, geometry.viewport(), palette);
        fillPixels(geometry, scale);
        if (geometry.minPitch() * scale < MIN_POINT_SIZE) {
            paintSingleAddresses(runs, geometry, palette, scale);
        }
        if (buffer != null) {
            buffer.updateBuffer(updated -> null);
        }
        return result;
    }

    private WritableImage allocate(int newWidth, int newHeight) {
        width = newWidth;
        height = newHeight;
        pixels = new int[newWidth * newHeight];
        columns = new int[newWidth];
        buffer = new PixelBuffer<>(newWidth, newHeight, IntBuffer.wrap(pixels), PixelFormat.getIntArgbPreInstance());
        WritableImage allocated = new WritableImage(buffer);
        image = allocated;
        return allocated;
    }

    private void computeCellColours(List<AddressMap.Segment> runs, MapViewport viewport, MapPalette palette) {
        int cells = viewport.grid().cells();
        if (plain.length != cells) {
            plain = new int[cells];
            hatched = new int[cells];
        }
        for (AddressMap.Segment run : runs) {
            int from = Math.max(run.start() - viewport.first(), 0);
            int to = Math.min(run.start() + run.length() - viewport.first(), cells);
            if (from < to) {
                int fill = palette.argb(MapPalette.roleOf(run));
                Arrays.fill(plain, from, to, fill);
                Arrays.fill(hatched, from, to, run.conflict() ? palette.argb(MapColourRole.CONFLICT) : fill);
            }
        }
    }

    private void fillPixels(MapGeometry geometry, double scale) {
        int perRow = geometry.viewport().grid().columns();
        for (int x = 0; x < width; x++) {
            columns[x] = cellIndexAt(x / scale, geometry.pitchX(), geometry.gap(), perRow);
        }
        int rows = geometry.viewport().grid().rows();
        for (int y = 0; y < height; y++) {
            int row = cellIndexAt(y / scale, geometry.pitchY(), geometry.gap(), rows);
            int line = y * width;
            if (row < 0) {
                Arrays.fill(pixels, line, line + width, 0);
            } else {
                fillLine(line, y, row * perRow);
            }
        }
    }

    private void fillLine(int line, int y, int start) {
        for (int x = 0; x < width; x++) {
            int column = columns[x];
            pixels[line + x] =
                    column < 0 ? 0 : (x + y) / HATCH_WIDTH % 2 == 0 ? hatched[start + column] : plain[start + column];
        }
    }

    /** Returns the row or column at a position, or a negative value for a gap. */
    private static int cellIndexAt(double position, double pitch, double gap, int count) {
        int index = Math.min((int) (position / pitch), count - 1);
        return position - index * pitch >= pitch - gap ? -1 : index;
    }

    private void paintSingleAddresses(
            List<AddressMap.Segment> runs, MapGeometry geometry, MapPalette palette, double scale) {
        int size = (int) Math.round(MIN_POINT_SIZE * scale);
        for (AddressMap.Segment run : runs) {
            if (run.length() == 1
                    && run.owner().isPresent()
                    && geometry.viewport().contains(run.start())) {
                int x = pointOrigin(geometry.x(run.start()) - geometry.left(), geometry.pitchX(), scale, width, size);
                int y = pointOrigin(geometry.y(run.start()) - geometry.top(), geometry.pitchY(), scale, height, size);
                int fill = palette.argb(run.conflict() ? MapColourRole.CONFLICT : MapPalette.roleOf(run));
                for (int line = y; line < y + size; line++) {
                    Arrays.fill(pixels, line * width + x, line * width + x + size, fill);
                }
            }
        }
    }

    private static int pointOrigin(double position, double cell, double scale, int limit, int size) {
        return Math.clamp(Math.round((position + cell / 2) * scale - size / 2.0), 0, Math.max(0, limit - size));
    }
}

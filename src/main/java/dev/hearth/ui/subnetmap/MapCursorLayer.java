// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.subnetmap;

import javafx.scene.canvas.GraphicsContext;

/** The layer that outlines the keyboard cursor and the hovered cell. Only this layer is repainted when they move. */
final class MapCursorLayer extends HiDpiCanvas {
    private static final double MIN_RING_SIZE = 7;

    MapCursorLayer() {
        setMouseTransparent(true);
    }

    /**
     * Paints both outlines.
     *
     * @param cursor the cell of the keyboard cursor, or negative for none
     * @param hovered the cell under the pointer, or negative for none
     */
    void paint(MapGeometry geometry, MapPalette palette, int cursor, int hovered) {
        GraphicsContext graphics = clearAndGetGraphics();
        graphics.setStroke(palette.colour(MapColourRole.CURSOR));
        if (hovered != cursor) {
            drawRing(graphics, geometry, hovered, 1);
        }
        drawRing(graphics, geometry, cursor, 2);
    }

    private static void drawRing(GraphicsContext graphics, MapGeometry geometry, int cell, double width) {
        if (cell >= 0 && geometry.viewport().contains(cell)) {
            double ringWidth = Math.max(geometry.cellWidth() + 2, MIN_RING_SIZE);
            double ringHeight = Math.max(geometry.cellHeight() + 2, MIN_RING_SIZE);
            double x = Math.round(geometry.x(cell) + geometry.cellWidth() / 2 - ringWidth / 2);
            double y = Math.round(geometry.y(cell) + geometry.cellHeight() / 2 - ringHeight / 2);
            graphics.setLineWidth(width);
            graphics.strokeRoundRect(x + width / 2, y + width / 2, ringWidth - width, ringHeight - width, 6, 6);
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.subnetmap;

import java.util.OptionalInt;
import javafx.scene.input.KeyEvent;

/**
 * Maps keys to cursor movements. Arrows move by one cell, Home and End within the row (or the subnet, with Control),
 * and Page Up and Page Down by one viewport.
 */
final class MapKeyNavigation {
    private MapKeyNavigation() {}

    static OptionalInt target(KeyEvent key, MapViewport viewport, int cursor) {
        int columns = viewport.grid().columns();
        int page = Math.max(1, viewport.grid().rows() - 1) * columns;
        int rowStart = cursor - cursor % columns;
        return switch (key.getCode()) {
            case LEFT, KP_LEFT -> moveWithinSubnet(cursor, -1, viewport);
            case RIGHT, KP_RIGHT -> moveWithinSubnet(cursor, 1, viewport);
            case UP, KP_UP -> moveWithinSubnet(cursor, -columns, viewport);
            case DOWN, KP_DOWN -> moveWithinSubnet(cursor, columns, viewport);
            case HOME -> OptionalInt.of(targetsWholeSubnet(key) ? 0 : rowStart);
            case END ->
                OptionalInt.of(
                        targetsWholeSubnet(key)
                                ? viewport.total() - 1
                                : Math.min(rowStart + columns, viewport.total()) - 1);
            case PAGE_UP -> OptionalInt.of(Math.max(cursor - page, cursor % columns));
            case PAGE_DOWN -> OptionalInt.of(Math.min(cursor + page, viewport.total() - columns + cursor % columns));
            default -> OptionalInt.empty();
        };
    }

    /**
     * Returns whether Control extends the movement to the whole subnet. It does not while Shift is held, because
     * Control+Shift resizes a range.
     */
    private static boolean targetsWholeSubnet(KeyEvent key) {
        return key.isShortcutDown() && !key.isShiftDown();
    }

    private static OptionalInt moveWithinSubnet(int cursor, int offset, MapViewport viewport) {
        int target = cursor + offset;
        return OptionalInt.of(target < 0 || target >= viewport.total() ? cursor : target);
    }
}

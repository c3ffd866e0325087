// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.subnetmap;

import dev.hearth.domain.network.AddressMap;
import java.util.function.Function;
import javafx.scene.paint.Color;

/** Resolves the map's colours in the current theme, and selects the colour of a segment of consecutive addresses. */
record MapPalette(Function<MapColourRole, Color> resolver) {
    static MapColourRole roleOf(AddressMap.Segment run) {
        return run.owner().map(owner -> MapColourRole.of(owner.kind())).orElse(MapColourRole.FREE);
    }

    Color colour(MapColourRole role) {
        return resolver.apply(role);
    }

    /** Returns the colour as a packed ARGB pixel. */
    int argb(MapColourRole role) {
        Color colour = resolver.apply(role);
        return 255 << 24
                | toChannel(colour.getRed()) << 16
                | toChannel(colour.getGreen()) << 8
                | toChannel(colour.getBlue());
    }

    private static int toChannel(double value) {
        return (int) Math.round(value * 255);
    }
}

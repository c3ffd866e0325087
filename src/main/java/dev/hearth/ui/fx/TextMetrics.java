// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.fx;

import java.util.Collection;
import javafx.scene.text.Font;
import javafx.scene.text.Text;

/** Measures text before it is shown, so that the entries of a column can share one width. */
public final class TextMetrics {
    private TextMetrics() {}

    /**
     * Measures the widest string.
     *
     * @param family a family from {@link Fonts}
     * @param size the font size in pixels
     * @return the width in whole pixels, or 0 if there are no strings
     */
    public static double maxWidth(Collection<String> strings, String family, double size) {
        Fonts.load();
        Font font = Font.font(family, size);
        return Math.ceil(strings.stream()
                .mapToDouble(string -> {
                    Text text = new Text(string);
                    text.setFont(font);
                    return text.getLayoutBounds().getWidth();
                })
                .max()
                .orElse(0));
    }
}

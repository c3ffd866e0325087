// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.fx;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javafx.scene.paint.Color;

/** Resolves the named colours of a theme from its stylesheets: Primer's, overridden by Hearth's. */
final class StyleColours {
    private static final Pattern DEFINITION = Pattern.compile("(-[a-z][\\w-]*)\\s*:\\s*([^;]+);");
    private final Map<String, String> definitions = new HashMap<>();

    private StyleColours() {}

    static StyleColours of(Theme theme) throws IOException {
        StyleColours colours = new StyleColours();
        colours.parseBlock(
                read("/atlantafx/base/theme/primer-" + (theme == Theme.LIGHT ? "light" : "dark") + ".css"), ".root");
        String hearthCss = read("/dev/hearth/ui/hearth.css");
        colours.parseBlock(hearthCss, ".root.hearth");
        if (theme == Theme.DARK) {
            colours.parseBlock(hearthCss, ".root.hearth-dark");
        }
        return colours;
    }

    private static String read(String resource) throws IOException {
        try (InputStream in = Objects.requireNonNull(StyleColours.class.getResourceAsStream(resource), resource)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private void parseBlock(String sheet, String selector) {
        Matcher block = Pattern.compile("(?m)^" + Pattern.quote(selector) + " \\{([^}]*)}")
                .matcher(sheet);
        if (!block.find()) {
            throw new AssertionError("no " + selector);
        }
        Matcher colour = DEFINITION.matcher(block.group(1));
        while (colour.find()) {
            definitions.put(colour.group(1), colour.group(2).strip());
        }
    }

    /** Resolves a colour literal or a name, which may refer to another name. */
    Color colour(String name) {
        String value = name;
        while (value.startsWith("-")) {
            String reference = value;
            value = Objects.requireNonNull(definitions.get(reference), () -> "no colour " + reference);
        }
        return Color.web(value);
    }

    /**
     * Returns the contrast ratio from 1 to 21, as defined by WCAG 2.2. Translucent backgrounds are blended with the
     * page colour.
     */
    double contrast(String text, String background) {
        Color page = colour("-color-bg-default");
        Color opaqueBackground = blend(colour(background), page);
        double first = luminance(blend(colour(text), opaqueBackground));
        double second = luminance(opaqueBackground);
        return (Math.max(first, second) + 0.05) / (Math.min(first, second) + 0.05);
    }

    private static Color blend(Color colour, Color background) {
        return background.interpolate(
                new Color(colour.getRed(), colour.getGreen(), colour.getBlue(), 1), colour.getOpacity());
    }

    private static double luminance(Color colour) {
        return 0.2126 * linear(colour.getRed())
                + 0.7152 * linear(colour.getGreen())
                + 0.0722 * linear(colour.getBlue());
    }

    private static double linear(double channel) {
        return channel <= 0.04045 ? channel / 12.92 : Math.pow((channel + 0.055) / 1.055, 2.4);
    }
}

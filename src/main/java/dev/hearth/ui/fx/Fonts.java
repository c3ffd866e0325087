// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.fx;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import javafx.scene.text.Font;

/** The fonts bundled with Hearth, so that it looks the same on every system. */
public final class Fonts {
    /**
     * The family for normal text. JavaFX exposes its other weights as "Inter Medium", "Inter Semi Bold" and bold
     * "Inter".
     */
    public static final String TEXT = "Inter";

    public static final String MEDIUM = "Inter Medium";
    public static final String STRONG = "Inter Semi Bold";

    /** The family for addresses, paths and commands. */
    public static final String MONO = "JetBrains Mono";

    private static final List<String> FAMILIES = List.of(TEXT, MEDIUM, STRONG, MONO);
    private static final List<String> FILES = List.of(
            "Inter-Regular.otf",
            "Inter-Medium.otf",
            "Inter-SemiBold.otf",
            "Inter-Bold.otf",
            "JetBrainsMono-Regular.ttf",
            "JetBrainsMono-Bold.ttf");

    private Fonts() {}

    /** Returns the families that are unavailable even after loading. Call on the FX thread or before it starts. */
    public static List<String> missingFamilies() {
        load();
        return FAMILIES.stream().filter(family -> !isAvailable(family)).toList();
    }

    /**
     * Looks the family up by name. JavaFX builds its list of families once, so the list omits fonts that are loaded
     * later.
     */
    private static boolean isAvailable(String family) {
        return Font.font(family, 12).getFamily().equals(family);
    }

    /** Registers the fonts with JavaFX. Repeated calls have no effect. */
    public static void load() {
        if (FAMILIES.stream().allMatch(Fonts::isAvailable)) {
            return;
        }
        for (String file : FILES) {
            try (InputStream in =
                    Objects.requireNonNull(Fonts.class.getResourceAsStream("/dev/hearth/ui/font/" + file), file)) {
                Objects.requireNonNull(Font.loadFont(in, 0), file);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}

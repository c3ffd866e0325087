// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.fx;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import java.util.List;
import javafx.scene.text.Font;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class FontsIT {
    /** This must hold even if the system has none of the fonts and JavaFX has already listed its families. */
    @Test
    void bundledFontsAreAvailable() {
        assertEquals(List.of(), Fx.get(() -> {
            Font.getFamilies();
            return Fonts.missingFamilies();
        }));
    }
}

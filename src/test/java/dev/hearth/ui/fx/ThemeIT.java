// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.fx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.Screenshots;
import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.text.Font;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class ThemeIT {
    @Test
    void loadsBundledFonts() {
        Fx.run(Fonts::load);
        assertTrue(Fx.get(Font::getFamilies)
                .containsAll(List.of("Inter", "Inter Medium", "Inter Semi Bold", "JetBrains Mono")));
    }

    @Test
    void usesBundledFontsInBothThemes() {
        for (Theme theme : Theme.values()) {
            Label label = new Label("10.0.0.1");
            label.getStyleClass().add("h-mono");
            Label plain = new Label("Hearth");
            Fx.run(() -> Screenshots.show(theme, new StackPane(label, plain), 200, 100));
            assertEquals("JetBrains Mono", Fx.get(() -> label.getFont().getFamily()));
            assertEquals("Inter", Fx.get(() -> plain.getFont().getFamily()));
        }
    }

    /** A change in height would shift the page layout. */
    @Test
    void primaryButtonKeepsHeightWhenFocused() {
        for (Theme theme : Theme.values()) {
            Button primary = new Button("Next");
            primary.getStyleClass().add("accent");
            Button other = new Button("Back");
            Fx.run(() -> Screenshots.show(theme, new HBox(primary, other), 200, 100));
            assertEquals(heightWithFocusOn(other, primary), heightWithFocusOn(primary, primary));
        }
    }

    private static double heightWithFocusOn(Button focused, Button primary) {
        return Fx.get(() -> {
            focused.requestFocus();
            primary.applyCss();
            return primary.prefHeight(-1);
        });
    }

    @Test
    void drawsEveryIcon() {
        for (Icon icon : Icon.values()) {
            assertEquals(16, Fx.get(() -> {
                var node = icon.create();
                node.setIconSize(16);
                return node.getIconSize();
            }));
        }
    }
}

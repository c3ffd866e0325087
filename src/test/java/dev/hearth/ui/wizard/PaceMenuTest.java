// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.app.PracticeWorkbench;
import dev.hearth.text.Texts;
import dev.hearth.ui.Workbench.Pace;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Ui;
import java.util.List;
import java.util.Locale;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.RadioMenuItem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class PaceMenuTest {
    @Test
    void practiceRunsAsFastAsTheMenuSays() {
        try (PracticeWorkbench bench = PracticeWorkbench.begin()) {
            Pace pace = bench.pace().orElseThrow();
            PaceMenu paces = new PaceMenu(pace, Texts.in(Locale.ENGLISH));
            Menu menu = Ui.get(() -> paces.menu("pace"));
            MenuButton button = Ui.get(() -> paces.button("story-pace"));
            assertEquals(
                    List.of("pace-1", "pace-5", "pace-20"),
                    menu.getItems().stream().map(MenuItem::getId).toList());
            assertEquals(
                    List.of("pace-5"),
                    menu.getItems().stream()
                            .filter(item -> ((RadioMenuItem) item).isSelected())
                            .map(MenuItem::getId)
                            .toList());
            Ui.run(() -> menu.getItems().getLast().fire());
            assertEquals(20, pace.factor());
            assertEquals("Speed: 20 times as fast", button.getAccessibleText());
            Ui.run(() -> button.getItems().getFirst().fire());
            assertEquals("1×", Ui.get(button::getText));
            assertEquals(
                    List.of("pace-1"),
                    menu.getItems().stream()
                            .filter(item -> ((RadioMenuItem) item).isSelected())
                            .map(MenuItem::getId)
                            .toList());
        }
    }
}

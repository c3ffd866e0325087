// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.application.practice.SimulationSpeed;
import dev.hearth.bootstrap.PracticeAdapters;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import java.util.List;
import java.util.Locale;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.RadioMenuItem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class SimulationSpeedMenuIT {
    @Test
    void allMenusSetAndShowSameSpeed() {
        try (PracticeAdapters adapters = PracticeAdapters.create()) {
            SimulationSpeed speed = adapters.simulationSpeed().orElseThrow();
            SimulationSpeedMenu speedMenu = new SimulationSpeedMenu(speed, Texts.forLocale(Locale.ENGLISH));
            Menu menu = Fx.get(() -> speedMenu.menu("speed"));
            MenuButton button = Fx.get(() -> speedMenu.button("guide-speed"));
            assertEquals(
                    List.of("speed-1", "speed-5", "speed-20"),
                    menu.getItems().stream().map(MenuItem::getId).toList());
            assertEquals(
                    List.of("speed-5"),
                    menu.getItems().stream()
                            .filter(item -> ((RadioMenuItem) item).isSelected())
                            .map(MenuItem::getId)
                            .toList());
            Fx.run(() -> menu.getItems().getLast().fire());
            assertEquals(20, speed.factor());
            assertEquals("Speed: 20× real time", button.getAccessibleText());
            Fx.run(() -> button.getItems().getFirst().fire());
            assertEquals("1×", Fx.get(button::getText));
            assertEquals(
                    List.of("speed-1"),
                    menu.getItems().stream()
                            .filter(item -> ((RadioMenuItem) item).isSelected())
                            .map(MenuItem::getId)
                            .toList());
        }
    }
}

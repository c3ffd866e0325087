// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import atlantafx.base.theme.Styles;
import atlantafx.base.theme.Tweaks;
import dev.hearth.application.practice.SimulationSpeed;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.LazyTooltip;
import java.util.List;
import java.util.Map;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.RadioMenuItem;
import javafx.scene.control.ToggleGroup;

/** Builds the Practice menus for the simulation speed. They appear in several places and share one value. */
final class SimulationSpeedMenu {
    private static final List<Integer> FACTORS = List.of(1, 5, 20);
    private final Texts texts;
    private final IntegerProperty factor;

    SimulationSpeedMenu(SimulationSpeed speed, Texts texts) {
        this.texts = texts;
        this.factor = new SimpleIntegerProperty((int) Math.round(speed.factor()));
        factor.addListener((observable, oldValue, newValue) -> speed.setFactor(newValue.intValue()));
    }

    /**
     * Creates a submenu.
     *
     * @param id the prefix of the item ids
     */
    Menu menu(String id) {
        Menu menu = new Menu(texts.get("practice.speed"), Icon.PENDING.create());
        menu.setId(id);
        menu.getItems().setAll(items(id));
        return menu;
    }

    /**
     * Creates a menu button that shows the current speed.
     *
     * @param id the prefix of the item ids
     */
    MenuButton button(String id) {
        MenuButton button = new MenuButton();
        button.setId(id);
        button.getStyleClass().addAll(Styles.SMALL, Styles.FLAT, Tweaks.NO_ARROW, "h-guide-tool");
        button.setMinWidth(MenuButton.USE_PREF_SIZE);
        LazyTooltip.install(button, button::getAccessibleText);
        button.getItems().setAll(items(id));
        factor.subscribe(current -> {
            button.setText(texts.get("practice.speed.short", Map.of("factor", current.intValue())));
            button.setAccessibleText(texts.get("practice.speed").replace("_", "") + ": " + label(current.intValue()));
        });
        return button;
    }

    private List<RadioMenuItem> items(String id) {
        ToggleGroup group = new ToggleGroup();
        return FACTORS.stream()
                .map(each -> {
                    RadioMenuItem item = new RadioMenuItem(label(each));
                    item.setId(id + "-" + each);
                    item.setToggleGroup(group);
                    item.setOnAction(event -> factor.set(each));
                    factor.subscribe(current -> item.setSelected(current.intValue() == each));
                    return item;
                })
                .toList();
    }

    private String label(int multiplier) {
        return texts.get(
                multiplier == 1 ? "practice.speed.real" : "practice.speed.faster", Map.of("factor", multiplier));
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import atlantafx.base.theme.Styles;
import atlantafx.base.theme.Tweaks;
import dev.hearth.text.Texts;
import dev.hearth.ui.Workbench.Pace;
import dev.hearth.ui.fx.Hint;
import dev.hearth.ui.fx.Icon;
import java.util.List;
import java.util.Map;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.RadioMenuItem;
import javafx.scene.control.ToggleGroup;

/** In practice: how fast time runs. It is offered in several places, and all of them say the same. */
final class PaceMenu {
    private static final List<Integer> FACTORS = List.of(1, 5, 20);
    private final Texts texts;
    private final IntegerProperty factor;

    PaceMenu(Pace pace, Texts texts) {
        this.texts = texts;
        this.factor = new SimpleIntegerProperty((int) Math.round(pace.factor()));
        factor.addListener((all, was, is) -> pace.set(is.intValue()));
    }

    /** @param id that those of its items begin with */
    Menu menu(String id) {
        Menu menu = new Menu(texts.get("practice.pace"), Icon.PENDING.picture());
        menu.setId(id);
        menu.getItems().setAll(items(id));
        return menu;
    }

    /**
     * Says how fast it is.
     *
     * @param id that those of its items begin with
     */
    MenuButton button(String id) {
        MenuButton button = new MenuButton();
        button.setId(id);
        button.getStyleClass().addAll(Styles.SMALL, Styles.FLAT, Tweaks.NO_ARROW, "h-story-tool");
        button.setMinWidth(MenuButton.USE_PREF_SIZE);
        Hint.on(button, button::getAccessibleText);
        button.getItems().setAll(items(id));
        factor.subscribe(now -> {
            button.setText(texts.get("practice.pace.short", Map.of("factor", String.valueOf(now.intValue()))));
            button.setAccessibleText(texts.get("practice.pace").replace("_", "") + ": " + words(now.intValue()));
        });
        return button;
    }

    private List<RadioMenuItem> items(String id) {
        ToggleGroup group = new ToggleGroup();
        return FACTORS.stream()
                .map(each -> {
                    RadioMenuItem item = new RadioMenuItem(words(each));
                    item.setId(id + "-" + each);
                    item.setToggleGroup(group);
                    item.setOnAction(event -> factor.set(each));
                    factor.subscribe(now -> item.setSelected(now.intValue() == each));
                    return item;
                })
                .toList();
    }

    private String words(int times) {
        return texts.get(
                times == 1 ? "practice.pace.real" : "practice.pace.faster", Map.of("factor", String.valueOf(times)));
    }
}

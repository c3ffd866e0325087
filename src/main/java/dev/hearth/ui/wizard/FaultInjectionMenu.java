// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import atlantafx.base.theme.Styles;
import dev.hearth.application.practice.InjectableFault;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.fx.Icon;
import java.util.List;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;

/** Builds the Practice menu of faults that can be injected. Active faults are checked. */
final class FaultInjectionMenu {
    private final PracticeGuide guide;
    private final Texts texts;
    private final String idPrefix;

    /**
     * Creates the menu builder.
     *
     * @param idPrefix the prefix of the item ids
     */
    FaultInjectionMenu(PracticeGuide guide, Texts texts, String idPrefix) {
        this.guide = guide;
        this.texts = texts;
        this.idPrefix = idPrefix;
    }

    Menu menu() {
        Menu menu = new Menu(texts.get("mishap.menu"), Icon.WRENCH.create());
        menu.setId(idPrefix);
        menu.getItems().setAll(items());
        menu.addEventHandler(Menu.ON_SHOWING, event -> menu.getItems().forEach(this::refreshItem));
        return menu;
    }

    MenuButton button(String text) {
        MenuButton button = new MenuButton(text, Icon.WRENCH.create());
        button.setId(idPrefix);
        button.setMnemonicParsing(true);
        button.setAccessibleText(text.replace("_", ""));
        button.getStyleClass().add(Styles.SMALL);
        button.getItems().setAll(items());
        button.addEventHandler(MenuButton.ON_SHOWING, event -> button.getItems().forEach(this::refreshItem));
        return button;
    }

    private List<MenuItem> items() {
        return guide.faults().stream().<MenuItem>map(this::item).toList();
    }

    private CheckMenuItem item(InjectableFault fault) {
        CheckMenuItem item = new CheckMenuItem(label(fault));
        item.setId(idPrefix.replaceAll("s$", "") + "-" + fault.id());
        item.setUserData(fault);
        item.setSelected(fault.isEnabled());
        item.selectedProperty().addListener((observable, oldValue, selected) -> guide.setEnabled(fault, selected));
        guide.stateProperty().subscribe(() -> item.setSelected(fault.isEnabled()));
        return item;
    }

    private String label(InjectableFault fault) {
        String key = "mishap." + fault.id();
        return texts.get(key) + (texts.has(key + ".needs") ? " " + texts.get(key + ".needs") : "");
    }

    /** Updates an item when the menu opens, because Hearth itself may have fixed the fault. */
    private void refreshItem(MenuItem item) {
        if (item.getUserData() instanceof InjectableFault fault) {
            item.setDisable(!fault.isEnabled() && !guide.canEnable(fault));
            if (item instanceof CheckMenuItem checkItem) {
                checkItem.setSelected(fault.isEnabled());
            }
        }
    }
}

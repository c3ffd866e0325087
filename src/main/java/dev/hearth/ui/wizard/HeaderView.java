// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import atlantafx.base.theme.Styles;
import atlantafx.base.theme.Tweaks;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.draft.SaveStatus;
import dev.hearth.ui.fx.AppIcon;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.LazyTooltip;
import dev.hearth.ui.fx.Theme;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCombination;
import javafx.scene.layout.HBox;

/**
 * The wizard's header, with the way back to the cluster list and the dashboard, the cluster name, the Practice badge,
 * the save status and the menu.
 */
final class HeaderView extends HBox {
    private final Texts texts;
    private final MenuItem themeItem = new MenuItem();

    HeaderView(
            WizardViewModel wizard,
            DraftModel draft,
            Optional<PracticeMenu> practice,
            ObservableValue<SaveStatus> saveStatus,
            Texts texts,
            WindowActions window) {
        this.texts = texts;
        getStyleClass().add("h-header");
        setAlignment(Pos.CENTER_LEFT);
        Node logo = AppIcon.view(28);
        logo.getStyleClass().add("h-brand");
        Label name = Labels.bound(draft.draftProperty().map(current -> current.name()), "h-strong");
        getChildren()
                .addAll(
                        logo,
                        Labels.singleLine(texts.get("app.name"), "h-title"),
                        navigationButton(wizard, PageId.WELCOME, "open-all-clusters", Icon.BACK, "app.all-clusters"),
                        name,
                        navigationButton(wizard, PageId.CLUSTER, "open-dashboard", Icon.CLUSTER, "app.dashboard"),
                        Labels.spacer());
        name.visibleProperty().bind(wizard.currentProperty().map(page -> page != PageId.WELCOME));
        name.managedProperty().bind(name.visibleProperty());
        practice.ifPresent(getChildren()::add);
        themeItem.setId("theme");
        themeItem.setOnAction(event -> window.selectTheme((Theme) themeItem.getUserData()));
        MenuItem preferences = new MenuItem(texts.get("menu.preferences"), Icon.PREFERENCES.create());
        preferences.setId("preferences");
        preferences.setAccelerator(KeyCombination.keyCombination("Shortcut+COMMA"));
        preferences.setOnAction(event -> window.showPreferences());
        MenuItem about = new MenuItem(texts.get("menu.about"), Icon.INFO.create());
        about.setId("about");
        about.setOnAction(event -> window.showAbout());
        MenuButton menu = new MenuButton("", Icon.MORE.create(), themeItem, preferences, about);
        menu.setId("menu");
        menu.setAccessibleText(texts.get("menu").replace("_", ""));
        LazyTooltip.install(menu, menu.getAccessibleText());
        menu.getStyleClass().addAll(Styles.FLAT, Styles.BUTTON_ICON, Tweaks.NO_ARROW);
        if (practice.isEmpty()) {
            // Practice input is discarded, so it has no save status.
            getChildren().add(new SaveIndicator(saveStatus, texts, window));
        }
        getChildren().add(menu);
    }

    /** Creates a button to a page outside the wizard. It is disabled during a run that the page does not show. */
    private Button navigationButton(WizardViewModel wizard, PageId target, String id, Icon icon, String textKey) {
        Button button =
                Buttons.of(id, icon, texts.get(textKey), () -> wizard.navigateTo(target), Styles.FLAT, "h-breadcrumb");
        button.setMinWidth(USE_PREF_SIZE);
        button.visibleProperty()
                .bind(wizard.currentProperty()
                        .map(page -> page != target
                                && page != PageId.WELCOME
                                && (target == PageId.WELCOME || wizard.isReached(target))));
        button.managedProperty().bind(button.visibleProperty());
        button.disableProperty()
                .bind(wizard.currentProperty()
                        .flatMap(page -> wizard.page(page).mayGoBack())
                        .flatMap(mayLeave -> wizard.page(target).showsRun().map(showsRun -> !mayLeave && !showsRun)));
        return button;
    }

    /** Makes the menu offer the theme that is not active. */
    void showTheme(Theme currentTheme) {
        themeItem.setUserData(currentTheme.other());
        themeItem.setGraphic((currentTheme == Theme.LIGHT ? Icon.DARK : Icon.LIGHT).create());
        themeItem.setText(texts.get(currentTheme == Theme.LIGHT ? "app.theme.dark" : "app.theme.light"));
    }
}

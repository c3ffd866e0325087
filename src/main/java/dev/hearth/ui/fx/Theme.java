// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.fx;

import atlantafx.base.theme.PrimerDark;
import atlantafx.base.theme.PrimerLight;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.application.Application;
import javafx.scene.Scene;

/** The visual theme: AtlantaFX Primer with Hearth's own colours and style classes on top. */
public enum Theme {
    LIGHT,
    DARK;

    private static final String DARK_CLASS = "hearth-dark";
    private static final String ROOT_CLASS = "hearth";
    /**
     * All stylesheets are attached to the scene. JavaFX discards a node's own stylesheets when it leaves the window,
     * and restyles it from scratch when it returns.
     */
    private static final List<String> STYLESHEETS = Stream.of(
                    "hearth", "forms", "run", "components", "nodes", "dashboard")
            .map(name -> Objects.requireNonNull(Theme.class.getResource("/dev/hearth/ui/" + name + ".css"))
                    .toExternalForm())
            .toList();

    public static Theme ofSystem() {
        return UiThread.isSystemDark() ? DARK : LIGHT;
    }

    public static Theme of(Scene scene) {
        return scene.getRoot().getStyleClass().contains(DARK_CLASS) ? DARK : LIGHT;
    }

    public Theme other() {
        return this == LIGHT ? DARK : LIGHT;
    }

    /**
     * Applies this theme to a scene. The base theme is global and therefore shared by all scenes. Call on the FX
     * thread.
     */
    public void applyTo(Scene scene) {
        Fonts.load();
        String base =
                this == LIGHT ? new PrimerLight().getUserAgentStylesheet() : new PrimerDark().getUserAgentStylesheet();
        if (!base.equals(Application.getUserAgentStylesheet())) {
            Application.setUserAgentStylesheet(base);
        }
        STYLESHEETS.stream()
                .filter(sheet -> !scene.getStylesheets().contains(sheet))
                .forEach(scene.getStylesheets()::add);
        var classes = scene.getRoot().getStyleClass();
        List<String> newClasses = Stream.concat(
                        classes.stream().filter(name -> !name.equals(ROOT_CLASS) && !name.equals(DARK_CLASS)),
                        this == DARK ? Stream.of(ROOT_CLASS, DARK_CLASS) : Stream.of(ROOT_CLASS))
                .toList();
        // Replace the style classes in a single change, because each change restyles the whole window.
        if (!newClasses.equals(classes)) {
            classes.setAll(newClasses);
        }
    }
}

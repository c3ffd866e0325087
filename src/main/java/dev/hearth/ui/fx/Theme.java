// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.fx;

import atlantafx.base.theme.PrimerDark;
import atlantafx.base.theme.PrimerLight;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.application.Application;
import javafx.scene.Scene;

/** How Hearth looks: AtlantaFX Primer, and our own colours and classes on top of it. */
public enum Theme {
    LIGHT,
    DARK;

    private static final String DARK_CLASS = "hearth-dark";
    private static final String ROOT_CLASS = "hearth";
    /**
     * All are the scene's: the toolkit forgets those of a part when that leaves the window, and styles it from the
     * beginning when it is back.
     */
    private static final List<String> SHEETS = Stream.of("hearth", "graph", "run")
            .map(name -> Objects.requireNonNull(Theme.class.getResource("/dev/hearth/ui/" + name + ".css"))
                    .toExternalForm())
            .toList();

    public static Theme ofSystem() {
        return UiThread.systemIsDark() ? DARK : LIGHT;
    }

    /** The one that a scene wears. */
    public static Theme of(Scene scene) {
        return scene.getRoot().getStyleClass().contains(DARK_CLASS) ? DARK : LIGHT;
    }

    public Theme other() {
        return this == LIGHT ? DARK : LIGHT;
    }

    /** Dresses a scene; the base theme is the toolkit's and so the same for all scenes. On the window's thread. */
    public void applyTo(Scene scene) {
        Fonts.load();
        String base =
                this == LIGHT ? new PrimerLight().getUserAgentStylesheet() : new PrimerDark().getUserAgentStylesheet();
        if (!base.equals(Application.getUserAgentStylesheet())) {
            Application.setUserAgentStylesheet(base);
        }
        SHEETS.stream().filter(sheet -> !scene.getStylesheets().contains(sheet)).forEach(scene.getStylesheets()::add);
        var classes = scene.getRoot().getStyleClass();
        List<String> wanted = Stream.concat(
                        classes.stream().filter(name -> !name.equals(ROOT_CLASS) && !name.equals(DARK_CLASS)),
                        this == DARK ? Stream.of(ROOT_CLASS, DARK_CLASS) : Stream.of(ROOT_CLASS))
                .toList();
        // In one change, because each styles the whole window anew.
        if (!wanted.equals(classes)) {
            classes.setAll(wanted);
        }
    }
}

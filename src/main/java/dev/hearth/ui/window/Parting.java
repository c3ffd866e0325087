// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import atlantafx.base.theme.Styles;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.text.ProblemText;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Buttons;
import dev.hearth.ui.component.Card;
import dev.hearth.ui.component.Dialog;
import dev.hearth.ui.component.Overlay;
import dev.hearth.ui.component.Words;
import dev.hearth.ui.fx.Icon;
import java.nio.file.Path;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.layout.FlowPane;

/**
 * The last moment before the window closes: what was entered is saved, and where it cannot be, the user is asked. On
 * the window's thread.
 */
final class Parting {
    private final Session home;
    private final Surroundings around;
    private final Overlay root;
    private boolean saving;

    /** @param home whose draft is kept; practice's is not */
    Parting(Session home, Surroundings around, Overlay root) {
        this.home = home;
        this.around = around;
        this.root = root;
    }

    /**
     * Whether nothing is left to be saved. Else it is saved now, in the background, and {@code close} is called when it
     * is. A disk that does not answer holds nobody: who wants to close once more closes.
     */
    boolean now(Runnable close) {
        if (saving || !home.waits()) {
            return true;
        }
        saving = true;
        around.background().execute(() -> tell(home.save(), close));
        return false;
    }

    private void tell(Optional<Problem> trouble, Runnable close) {
        around.ui().execute(() -> {
            saving = false;
            trouble.ifPresentOrElse(problem -> root.show(question(problem, close)), close);
        });
    }

    /** Four answers that say what they do; the one that loses something is never the default. */
    private Dialog question(Problem problem, Runnable close) {
        Texts texts = around.texts();
        ProblemText text = ProblemText.of(problem, texts);
        Button keep = Buttons.of("unsaved-keep", Icon.BACK, texts.get("unsaved.keep"), root::hide);
        Button elsewhere =
                Buttons.of("unsaved-elsewhere", Icon.SAVE, texts.get("unsaved.elsewhere"), () -> elsewhere(close));
        Button again = Buttons.of(
                "unsaved-again",
                Icon.RETRY,
                texts.get("unsaved.again"),
                () -> {
                    root.hide();
                    if (now(close)) {
                        close.run();
                    }
                },
                Styles.ACCENT);
        Button lose =
                Buttons.of("unsaved-lose", Icon.REMOVE, texts.get("unsaved.lose"), close, Styles.FLAT, Styles.DANGER);
        FlowPane buttons = new FlowPane(8, 8, lose, keep, elsewhere, again);
        buttons.setAlignment(Pos.CENTER_RIGHT);
        Card card = new Card(
                Icon.ERROR,
                texts.get("unsaved.title"),
                Words.of(text.found()),
                Words.of(text.why(), "h-muted"),
                Words.of(text.fix(), "h-fix"),
                buttons);
        card.setSpacing(14);
        card.getStyleClass().add("h-trouble");
        return new Dialog("unsaved-dialog", card, again, root::hide);
    }

    private void elsewhere(Runnable close) {
        String name = home.draft().get().name().strip();
        around.desktop()
                .save(
                        around.texts().get("unsaved.elsewhere.title"),
                        (name.isEmpty() ? "cluster" : name) + ".hearth.yaml")
                .ifPresent(file -> around.background().execute(() -> tell(written(file), close)));
    }

    private Optional<Problem> written(Path file) {
        try {
            home.saveTo(file);
            return Optional.empty();
        } catch (ProblemException e) {
            return Optional.of(e.problem());
        }
    }
}

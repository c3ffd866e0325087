// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import atlantafx.base.theme.Styles;
import dev.hearth.text.ProblemText;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Buttons;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Words;
import dev.hearth.ui.fx.Hint;
import dev.hearth.ui.fx.Icon;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.layout.HBox;

/** Beside the way through practice: what may be tried next. */
final class StoryView extends Column {
    private final Story story;
    private final Texts texts;
    private final Label text = Words.of("", "h-small");
    private final Button mend;
    private final MenuButton choose;

    /**
     * @param pace how fast time runs; empty where that cannot be changed
     * @param anew begins practice from nothing
     */
    StoryView(Story story, Optional<PaceMenu> pace, Texts texts, Runnable anew) {
        super(8);
        this.story = story;
        this.texts = texts;
        setId("story");
        getStyleClass().add("h-story");
        HBox head = new HBox(
                4, Icon.PRACTICE.picture("h-accent"), Words.line(texts.get("story.title"), "h-strong"), Words.gap());
        pace.ifPresent(some -> head.getChildren().add(some.button("story-pace")));
        Button again = new Button("", Icon.RETRY.picture());
        again.setId("story-anew");
        again.getStyleClass().addAll(Styles.SMALL, Styles.FLAT, Styles.BUTTON_ICON, "h-story-tool");
        again.setAccessibleText(texts.get("practice.anew").replace("_", ""));
        Hint.on(again, again.getAccessibleText());
        again.setOnAction(event -> anew.run());
        head.getChildren().add(again);
        head.setAlignment(Pos.CENTER_LEFT);
        text.setId("story-text");
        mend = Buttons.of("story-mend", Icon.SPANNER, texts.get("story.mend"), story::mend, Styles.SMALL);
        choose = new MishapMenu(story, texts, "story-choose").button(texts.get("story.choose"));
        getChildren().addAll(head, text, mend, choose);
        story.toldProperty().subscribe(this::show);
    }

    private void show(Story.Told told) {
        String chapter = told.chapter().name().toLowerCase(Locale.ROOT);
        text.setText(texts.get(
                "story." + chapter,
                Map.of(
                        "mishap",
                        told.mishap()
                                .map(mishap -> texts.get("mishap." + mishap.id()))
                                .orElse(""),
                        "next",
                        told.mishap()
                                .map(mishap -> texts.get("mishap." + mishap.id() + ".next"))
                                .orElse(""),
                        "problem",
                        told.named()
                                .map(problem -> ProblemText.of(problem, texts).title())
                                .orElse(""))));
        boolean wrong = story.wrong() > 0;
        boolean held = mend.isFocused() || choose.isFocused();
        mend.setVisible(wrong);
        mend.setManaged(wrong);
        // What nobody chose is mended on the page.
        boolean free = !wrong && told.chapter() != Story.Chapter.NAMED;
        choose.setVisible(free);
        choose.setManaged(free);
        if (held) {
            (wrong ? mend : choose).requestFocus();
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import dev.hearth.domain.problem.Field;
import dev.hearth.text.Texts;
import dev.hearth.ui.Workbench;
import dev.hearth.ui.component.InSight;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.draft.Saving;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.fx.UiThread;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import javafx.beans.value.ObservableValue;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;
import org.jspecify.annotations.Nullable;

/** The frame: header, list of steps, page, footer. */
public final class WizardView extends BorderPane {
    private final Map<PageId, Page> pages = new EnumMap<>(PageId.class);
    private final WizardViewModel model;
    private final HeaderView header;
    private final StackPane area = new StackPane();
    /** Of each page that was made, how many controls had never been drawn then. */
    private final Map<PageId, Integer> made = new EnumMap<>(PageId.class);

    private final Set<PageId> begun = EnumSet.noneOf(PageId.class);
    private @Nullable Pieces pieces;
    /** Whether no page is shown yet. */
    private boolean coming;

    /**
     * @param bench whether this is practice, and what can be made to go wrong then
     * @param saved what keeps the draft from being saved; null until something was to be saved
     * @param window what the header leads to
     */
    public WizardView(
            WizardViewModel model,
            List<? extends Page> all,
            DraftModel draft,
            Workbench bench,
            ObservableValue<Saving> saved,
            Texts texts,
            Switchboard window) {
        this.model = model;
        all.forEach(page -> pages.put(page.logic().id(), page));
        Story story = new Story(bench.mishaps(), draft, model);
        Optional<PaceMenu> pace = bench.pace().map(some -> new PaceMenu(some, texts));
        header = new HeaderView(
                draft,
                bench.practice() ? Optional.of(new PracticeMenu(story, pace, texts, window)) : Optional.empty(),
                saved,
                texts,
                window);
        area.getStyleClass().add("h-page");
        setTop(header);
        setLeft(new StepperView(
                model,
                texts,
                bench.practice()
                        ? Optional.of(new StoryView(story, pace, texts, window::practise))
                        : Optional.empty()));
        setCenter(area);
        setBottom(new FooterView(model, texts));
        model.currentProperty().addListener((now, was, is) -> {
            if (!coming || area.getScene() != null) {
                show(true);
            }
        });
        model.onFocusRequest(problem -> {
            if (problem.field() != null) {
                focus(problem.field());
            } else {
                focusFirst();
            }
        });
        show(false);
    }

    /** Says which theme is on, so that the header offers the other. */
    public void show(Theme theme) {
        header.show(theme);
    }

    /** Puts the focus where work on this page begins. */
    public void focusFirst() {
        // A page that was never shown has no skins yet, and what is inside them cannot have the focus.
        area.applyCss();
        page().focusFirst();
    }

    /** Puts the focus on that field of the page that is shown. */
    public void focus(Field field) {
        area.applyCss();
        area.layout();
        page().focus(field);
        InSight.focused(this);
    }

    /**
     * Shows a page of which nothing was drawn yet, as soon as all of it is: at once it would keep the window from
     * answering. Whoever goes to another page meanwhile is there at once. Outside a window it begins when it is called
     * once more, inside: with the page that is chosen by then.
     */
    public void comeUp() {
        coming = true;
        area.getChildren().clear();
        comeOn();
    }

    private void comeOn() {
        UiThread.later(() -> {
            if (coming && prepare().isPresent()) {
                comeOn();
            }
        });
    }

    /**
     * Makes a piece of this page while it comes up, then of the first one after it that was not made yet, or that got
     * new parts since, so that it is there at once when it is asked for.
     *
     * @return of which page; empty when nothing is left to be made
     */
    public Optional<PageId> prepare() {
        if (area.getScene() == null) {
            // Practice is shown in its place: nothing is styled outside a window.
            return Optional.empty();
        }
        if (pieces == null) {
            Optional<PageId> next = coming
                    ? Optional.of(model.currentProperty().get())
                    : model.ahead().stream().filter(this::unmade).findFirst();
            // Some pages take a while to be made, before the first piece is drawn.
            next.filter(id -> !begun.add(id)).ifPresent(id -> pieces = new Pieces(area, page(id)));
            next.ifPresent(id -> page(id).view());
            return next;
        }
        PageId id = pieces.of();
        if (!pieces.next()) {
            if (coming) {
                show(true);
            } else {
                end(pieces);
            }
        }
        return Optional.of(id);
    }

    private boolean unmade(PageId id) {
        return !made.containsKey(id) || Pieces.undrawn(page(id).view()) > made.get(id);
    }

    private void end(Pieces ended) {
        pieces = null;
        ended.end();
        made.put(ended.of(), Pieces.undrawn(page(ended.of()).view()));
    }

    private void show(boolean focus) {
        if (pieces != null) {
            end(pieces);
        }
        coming = false;
        made.put(model.currentProperty().get(), 0);
        area.getChildren().setAll(page().view());
        if (focus) {
            focusFirst();
        }
    }

    private Page page() {
        return page(model.currentProperty().get());
    }

    private Page page(PageId id) {
        return Objects.requireNonNull(pages.get(id));
    }
}

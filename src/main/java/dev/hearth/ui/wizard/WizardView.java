// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import dev.hearth.application.practice.PracticeControls;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.ScrollIntoView;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.draft.SaveStatus;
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
import javafx.geometry.Pos;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The wizard's frame, with the header, the step list, the current page and the footer. */
public final class WizardView extends BorderPane {
    private final Map<PageId, WizardPage> pages = new EnumMap<>(PageId.class);
    private final WizardViewModel model;
    private final HeaderView header;
    private final StepperView stepper;

    /** The Practice guide, at the bottom of whichever sidebar is shown. */
    private final Optional<VBox> guidePanel;

    private final StackPane pageArea = new StackPane();
    /** For each preloaded page, the number of controls that were still unrendered afterwards. */
    private final Map<PageId, Integer> unrenderedAfterPreload = new EnumMap<>(PageId.class);

    private final Set<PageId> viewCreated = EnumSet.noneOf(PageId.class);
    private @Nullable IncrementalPageRenderer renderer;
    /** Whether the first page is still being rendered incrementally, so that no page is shown yet. */
    private boolean showingIncrementally;

    /**
     * Creates the frame.
     *
     * @param practiceControls tells whether this is Practice mode and which faults can be injected
     * @param saveStatus the save status, which is null until the first save attempt
     * @param window the actions of the header
     */
    public WizardView(
            WizardViewModel model,
            List<? extends WizardPage> wizardPages,
            DraftModel draft,
            PracticeControls practiceControls,
            ObservableValue<SaveStatus> saveStatus,
            Texts texts,
            WindowActions window) {
        this.model = model;
        wizardPages.forEach(page -> pages.put(page.pageModel().id(), page));
        PracticeGuide guide = new PracticeGuide(practiceControls.faults(), draft, model);
        Optional<SimulationSpeedMenu> speedMenu =
                practiceControls.simulationSpeed().map(speed -> new SimulationSpeedMenu(speed, texts));
        header = new HeaderView(
                model,
                draft,
                practiceControls.isPractice()
                        ? Optional.of(new PracticeMenu(guide, speedMenu, texts, window))
                        : Optional.empty(),
                saveStatus,
                texts,
                window);
        pageArea.getStyleClass().add("h-page");
        setTop(header);
        stepper = new StepperView(model, texts);
        stepper.managedProperty().bind(stepper.visibleProperty());
        guidePanel = practiceControls.isPractice()
                ? Optional.of(alignAtBottom(new PracticeGuideView(guide, speedMenu, texts, window::startPractice)))
                : Optional.empty();
        setLeft(stepper);
        setCenter(pageArea);
        setBottom(new FooterView(model, texts));
        model.currentProperty().addListener((observable, oldValue, newValue) -> {
            if (!showingIncrementally || pageArea.getScene() != null) {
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

    /** Tells the header which theme is active, so that it offers the other one. */
    public void show(Theme theme) {
        header.showTheme(theme);
    }

    /** Focuses the control where work on the current page begins. */
    public void focusFirst() {
        // A page that has never been shown has no skins yet, and nodes inside skins cannot take the focus.
        pageArea.applyCss();
        page().focusFirst();
    }

    /** Focuses a field of the current page. */
    public void focus(FieldPath field) {
        pageArea.applyCss();
        pageArea.layout();
        page().focus(field);
        ScrollIntoView.revealFocusOwner(this);
    }

    /**
     * Renders the current page a few controls at a time and shows it when it is complete, because rendering it at once
     * would block the UI. Navigating to another page in the meantime shows that page immediately.
     *
     * <p>If this view is not in a window, nothing is rendered. Call this method again once it is in a window, to render
     * the page that is current by then.
     */
    public void showIncrementally() {
        showingIncrementally = true;
        pageArea.getChildren().clear();
        scheduleNextChunk();
    }

    private void scheduleNextChunk() {
        UiThread.runLater(() -> {
            if (showingIncrementally && preloadNextChunk().isPresent()) {
                scheduleNextChunk();
            }
        });
    }

    /**
     * Renders the next few controls of a page in advance, so that the page appears instantly when requested. The
     * current page comes first if it is not shown yet, then the first later page that is unrendered or has new
     * controls.
     *
     * @return the page that was worked on, or empty if nothing is left
     */
    public Optional<PageId> preloadNextChunk() {
        if (pageArea.getScene() == null) {
            // This view is not in a window while a Practice session is shown instead, and nothing can be styled outside
            // a window.
            return Optional.empty();
        }
        if (renderer == null) {
            Optional<PageId> next = showingIncrementally
                    ? Optional.of(model.currentProperty().get())
                    : model.remainingPages().stream().filter(this::needsPreload).findFirst();
            // Creating a view can be slow, so it is a separate step before the first chunk.
            next.filter(id -> !viewCreated.add(id))
                    .ifPresent(id -> renderer = new IncrementalPageRenderer(pageArea, page(id)));
            next.ifPresent(id -> page(id).view());
            return next;
        }
        PageId id = renderer.pageId();
        if (!renderer.renderNextChunk()) {
            if (showingIncrementally) {
                show(true);
            } else {
                finishRendering(renderer);
            }
        }
        return Optional.of(id);
    }

    private boolean needsPreload(PageId id) {
        return !unrenderedAfterPreload.containsKey(id)
                || IncrementalPageRenderer.countUnrendered(page(id).view()) > unrenderedAfterPreload.get(id);
    }

    private void finishRendering(IncrementalPageRenderer finished) {
        renderer = null;
        finished.finish();
        unrenderedAfterPreload.put(
                finished.pageId(),
                IncrementalPageRenderer.countUnrendered(page(finished.pageId()).view()));
    }

    private void show(boolean focus) {
        if (renderer != null) {
            finishRendering(renderer);
        }
        showingIncrementally = false;
        unrenderedAfterPreload.put(model.currentProperty().get(), 0);
        pageArea.getChildren().setAll(page().view());
        arrangeSidebar();
        if (focus) {
            focusFirst();
        }
    }

    private static VBox alignAtBottom(Region guide) {
        guide.setMinHeight(USE_PREF_SIZE);
        VBox panel = new VBox(guide);
        panel.setAlignment(Pos.BOTTOM_LEFT);
        VBox.setVgrow(panel, Priority.ALWAYS);
        return panel;
    }

    /**
     * Shows the step list for the wizard's steps. During another operation in Practice mode, it holds only the guide.
     */
    private void arrangeSidebar() {
        Pane sidebar = page().sidebar().orElse(stepper);
        guidePanel.filter(panel -> !sidebar.getChildren().contains(panel)).ifPresent(sidebar.getChildren()::add);
        stepper.setVisible(model.currentPage().isWizardStep()
                || (guidePanel.isPresent() && model.currentProperty().get() == PageId.RUN));
    }

    private WizardPage page() {
        return page(model.currentProperty().get());
    }

    private WizardPage page(PageId id) {
        return Objects.requireNonNull(pages.get(id));
    }
}

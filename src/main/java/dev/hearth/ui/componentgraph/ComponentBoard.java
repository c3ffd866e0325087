// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.componentgraph;

import atlantafx.base.theme.Styles;
import dev.hearth.domain.component.ComponentId;
import dev.hearth.domain.message.EnumIds;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.SegmentedControl;
import dev.hearth.ui.fx.Icon;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.RowConstraints;
import javafx.scene.layout.VBox;
import org.controlsfx.control.MasterDetailPane;

/**
 * The component graph above one wide pane for the selection. "All steps" replaces the cards with the step graph, which
 * is also shown for an operation without components. The page decides which columns the pane has in each view.
 */
public final class ComponentBoard extends VBox {
    private static final double STEP_GRAPH_SHARE = 0.64;

    private final ComponentGraphViewModel model;
    private final ComponentGraphCard graphCard;
    private final Node stepGraph;
    private final List<View> tabs;
    private final SegmentedControl tabControl;
    private final ToggleButton allSteps;
    private final HBox paneHeader;
    private final GridPane columns = new GridPane(12, 0);
    private final VBox pane;
    private final ObjectProperty<View> view = new SimpleObjectProperty<>(View.OVERVIEW);
    private View tab = View.OVERVIEW;
    private Optional<MasterDetailPane> split = Optional.empty();
    private double stepGraphShare = STEP_GRAPH_SHARE;

    /** What the board shows: one of the pane's tabs, or the step graph. */
    public enum View {
        OVERVIEW,
        STEPS,
        LOG,
        ALL_STEPS;

        String id() {
            return EnumIds.of(this);
        }
    }

    /**
     * A column of the pane.
     *
     * @param percent its share of the width
     */
    public record Column(Region content, double percent) {}

    /**
     * Creates the board.
     *
     * @param contents everything that {@link #setColumns} may show, in tab order
     */
    public ComponentBoard(
            ComponentGraphViewModel model,
            Texts texts,
            Consumer<ComponentId> onPick,
            Node stepGraph,
            List<View> tabs,
            List<Region> contents) {
        super(10);
        this.model = model;
        this.stepGraph = stepGraph;
        this.tabs = List.copyOf(tabs);
        graphCard = new ComponentGraphCard(model, texts, onPick);
        allSteps = new ToggleButton(texts.get("components.all-steps"), Icon.LIST.create());
        allSteps.setId("all-steps");
        allSteps.setAccessibleText(allSteps.getText());
        allSteps.getStyleClass().add(Styles.SMALL);
        allSteps.selectedProperty().bindBidirectional(model.allStepsProperty());
        graphCard.addTitleControl(Buttons.withHelp(allSteps, texts.get("components.all-steps.help")));
        VBox.setVgrow(stepGraph, Priority.ALWAYS);

        tabControl = new SegmentedControl(
                        "component-tab",
                        texts.get("components.tabs"),
                        tabs.stream().map(View::id).toList(),
                        tabs.stream()
                                .map(each -> texts.get("components.tab." + each.id()))
                                .toList())
                .compact();
        tabControl.onSelected(index -> showTab(this.tabs.get(index)));
        paneHeader = new HBox(12, new ComponentHeading(model, texts), Labels.spacer(), tabControl);
        paneHeader.getStyleClass().add("component-pane-header");
        paneHeader.managedProperty().bind(paneHeader.visibleProperty());
        RowConstraints fullHeight = new RowConstraints();
        fullHeight.setPercentHeight(100);
        columns.getRowConstraints().add(fullHeight);
        columns.getChildren().addAll(contents);
        // The pane takes the height that the graph leaves, and its columns scroll.
        columns.setMinSize(0, 0);
        columns.setPrefSize(0, 0);
        contents.forEach(content -> content.setMinSize(0, 0));
        VBox.setVgrow(columns, Priority.ALWAYS);
        pane = new VBox(6, paneHeader, columns);
        pane.setId("component-pane");
        pane.getStyleClass().addAll("h-card", "run-card");
        VBox.setVgrow(pane, Priority.ALWAYS);
        getChildren().addAll(graphCard, pane);

        model.allStepsProperty().subscribe(this::updateView);
        model.cardsProperty().subscribe(cards -> updateView());
    }

    /** Selects a tab of the pane. */
    public void showTab(View newTab) {
        tab = newTab;
        tabControl.select(tabs.indexOf(newTab));
        updateView();
    }

    private void updateView() {
        boolean showSteps = model.allStepsProperty().get()
                || model.cardsProperty().getValue().isEmpty();
        if (showSteps != split.isPresent()) {
            arrange(showSteps);
        }
        view.set(showSteps ? View.ALL_STEPS : tab);
    }

    /** The cards have a fixed height, while the step graph shares the height with the pane through a divider. */
    private void arrange(boolean showSteps) {
        boolean toggleFocused = allSteps.isFocused();

        getChildren().clear();
        graphCard.showInstead(showSteps ? Optional.of(stepGraph) : Optional.empty());
        paneHeader.setVisible(!showSteps);
        if (showSteps) {
            MasterDetailPane created = new MasterDetailPane(Side.BOTTOM, graphCard, pane, true);
            created.setAnimated(false);
            created.setDividerPosition(stepGraphShare);
            // On a resize, MasterDetailPane would keep the height of the pane instead of its share.
            created.heightProperty().subscribe(() -> {
                created.layout();
                created.setDividerPosition(stepGraphShare);
            });
            VBox.setVgrow(created, Priority.ALWAYS);
            getChildren().add(created);
            split = Optional.of(created);
        } else {
            // MasterDetailPane has removed the minimum size.
            graphCard.setMinHeight(USE_COMPUTED_SIZE);
            getChildren().addAll(graphCard, pane);
            split = Optional.empty();
        }
        // MasterDetailPane adds its nodes to the scene only when its skin is created.
        applyCss();
        if (toggleFocused) {
            allSteps.requestFocus();
        }
    }

    /** Shows these columns and hides the other contents. Hidden contents keep their state. */
    public void setColumns(Column... shown) {
        List<Region> visible = Stream.of(shown).map(Column::content).toList();
        for (Node content : columns.getChildren()) {
            int index = visible.indexOf(content);
            content.setVisible(index >= 0);
            content.setManaged(index >= 0);
            GridPane.setColumnIndex(content, Math.max(0, index));
        }
        columns.getColumnConstraints().clear();
        for (Column column : shown) {
            ColumnConstraints constraints = new ColumnConstraints();
            constraints.setPercentWidth(column.percent());
            columns.getColumnConstraints().add(constraints);
        }
    }

    /** Sets the step graph's share of the height. A dragged divider stays until the share or the height changes. */
    public void setStepGraphShare(double share) {
        if (share != stepGraphShare) {
            stepGraphShare = share;
            split.ifPresent(current -> current.setDividerPosition(share));
        }
    }

    public ObservableValue<View> viewProperty() {
        return view;
    }

    public void focusSelectedCard() {
        graphCard.focusSelected();
    }
}

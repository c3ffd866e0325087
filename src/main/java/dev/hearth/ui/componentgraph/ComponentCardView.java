// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.componentgraph;

import dev.hearth.domain.component.ComponentId;
import dev.hearth.ui.componentgraph.ComponentCard.Drift;
import dev.hearth.ui.componentgraph.ComponentCard.NodeRow;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.graph.StatusStyle;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.scene.AccessibleAction;
import javafx.scene.AccessibleAttribute;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** Draws one card: name, state, version and key figure, and the nodes for k3s. Text wraps instead of being cut off. */
final class ComponentCardView extends VBox {
    private static final PseudoClass SELECTED = PseudoClass.getPseudoClass("selected");
    private static final PseudoClass WARN = PseudoClass.getPseudoClass("warn");
    /** The number of lines for nodes that fit beside two rows of cards. */
    private static final int MAX_NODE_LINES = 6;

    private final ComponentTexts texts;
    private final Runnable onPick;
    private final Label state = StateStyle.createLabel();
    private final Label version = Labels.wrapping("", "component-version");
    private final Label figure = Labels.wrapping("", "component-figure");
    private final Label caveat = Labels.wrapping("", "component-caveat");
    private final Label driftBadge;
    private final Region progressBar = new Region();
    private final VBox nodes = new VBox(2);
    private List<NodeRow> shownNodes = List.of();
    private double progress;
    private boolean selected;

    ComponentCardView(ComponentId id, ComponentTexts texts, Runnable onPick) {
        this.texts = texts;
        this.onPick = onPick;
        setId("component-" + id);
        getStyleClass().add("component-card");
        setAccessibleRole(AccessibleRole.RADIO_BUTTON);
        setAccessibleHelp(texts.purpose(id));
        Label name = Labels.wrapping(texts.name(id), "component-name");
        name.setGraphic(StatusStyle.groupIcon(id.value()).create());
        driftBadge = Labels.singleLine(texts.texts().get(Drift.DRIFTED.textKey()), "component-drift");
        driftBadge.setManaged(false);
        caveat.managedProperty().bind(caveat.visibleProperty());
        progressBar.getStyleClass().add("component-progress");
        progressBar.setManaged(false);
        nodes.getStyleClass().add("component-nodes");
        getChildren().addAll(name, state, version, figure, caveat, driftBadge, progressBar);
        if (id.equals(ComponentId.K3S)) {
            getChildren().add(nodes);
        }
        setOnMouseClicked(click -> pick());
    }

    void pick() {
        onPick.run();
        requestFocus();
    }

    void show(ComponentCard card) {
        StateStyle.applyTone(this, card.state());
        StateStyle.show(state, card.state(), texts.texts().get(card.state().textKey()));
        version.setText(card.version());
        figure.setText(card.keyFigure());
        caveat.setText(texts.caveat(card));
        caveat.setVisible(!caveat.getText().isEmpty());
        caveat.pseudoClassStateChanged(WARN, !card.warnings().isEmpty());
        driftBadge.setVisible(card.drift().equals(Optional.of(Drift.DRIFTED)));
        progressBar.setVisible(card.state().isInProgress());
        setAccessibleText(texts.describe(card));
        if (progress != card.progress()) {
            progress = card.progress();
            requestLayout();
        }
        if (!shownNodes.equals(card.nodes())) {
            shownNodes = card.nodes();
            showNodes();
        }
    }

    /** Lists the nodes. If they do not all fit, those that need attention are listed first. */
    private void showNodes() {
        List<NodeRow> listed = shownNodes.size() <= MAX_NODE_LINES
                ? shownNodes
                : shownNodes.stream()
                        .sorted(Comparator.comparingInt(node -> listPosition(node.state())))
                        .limit(MAX_NODE_LINES - 1)
                        .toList();
        nodes.getChildren().setAll(listed.stream().map(this::nodeLine).toList());
        if (listed.size() < shownNodes.size()) {
            String count = String.valueOf(shownNodes.size() - listed.size());
            nodes.getChildren()
                    .add(Labels.wrapping(
                            texts.texts().get("components.more", Map.of("count", count)), "component-version"));
        }
    }

    private static int listPosition(ComponentState nodeState) {
        return switch (nodeState) {
            case FAILED, BLOCKED, NOT_READY, DEGRADED, STALLED -> 0;
            case INSTALLING, UPDATING -> 1;
            default -> 2;
        };
    }

    /** The state word moves to a second line if the card is too narrow for both. */
    private Label nodeLine(NodeRow node) {
        Label line = StateStyle.createLabel();
        line.getStyleClass().add("component-node");
        StateStyle.show(
                line,
                node.state(),
                node.name() + "  " + texts.texts().get(node.state().textKey()));
        return line;
    }

    /** Marks the card as selected, which also makes it the graph's only tab stop. */
    void setSelected(boolean value) {
        selected = value;
        pseudoClassStateChanged(SELECTED, value);
        setFocusTraversable(value);
        notifyAccessibleAttributeChanged(AccessibleAttribute.SELECTED);
    }

    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        driftBadge.autosize();
        driftBadge.relocate(
                snapPositionX(getWidth() - driftBadge.getWidth() - 8), snapPositionY(-driftBadge.getHeight() + 7));
        progressBar.resizeRelocate(8, getHeight() - 6, (getWidth() - 16) * progress, 3);
    }

    @Override
    public @Nullable Object queryAccessibleAttribute(AccessibleAttribute attribute, Object... parameters) {
        if (attribute == AccessibleAttribute.SELECTED) {
            return selected;
        }
        return super.queryAccessibleAttribute(attribute, parameters);
    }

    @Override
    public void executeAccessibleAction(AccessibleAction action, Object... parameters) {
        if (action == AccessibleAction.FIRE) {
            pick();
        } else {
            super.executeAccessibleAction(action, parameters);
        }
    }
}

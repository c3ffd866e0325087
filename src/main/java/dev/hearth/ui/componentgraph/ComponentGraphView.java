// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.componentgraph;

import dev.hearth.domain.component.ComponentDependency;
import dev.hearth.domain.component.ComponentId;
import dev.hearth.domain.component.ComponentInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.NodeOrientation;
import javafx.geometry.Orientation;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Region;

/**
 * Lays out the cards and their arrows. k3s fills the first column, and the other components follow in install order in
 * rows of three. The graph is one tab stop, and the arrow keys move the selection.
 */
final class ComponentGraphView extends Region {
    private static final int CARDS_PER_ROW = 3;
    private static final double ROW_GAP = 38;
    /** The narrowest column gap, which fits the longest word of an arrow label. */
    private static final double MIN_COLUMN_GAP = 66;

    private static final double MIN_CARD_WIDTH = 138;
    /** The part of any extra width that goes to the gaps instead of the cards. */
    private static final double GAP_SHARE = 0.3;
    /** The horizontal distance between arrows that leave the same card. */
    private static final double EXIT_SPACING = 18;

    private final ComponentGraphViewModel model;
    private final ComponentTexts texts;
    private final Consumer<ComponentId> onPick;
    private final List<ComponentCardView> cards = new ArrayList<>();
    private final List<Link> links = new ArrayList<>();
    private List<ComponentInfo> components = List.of();

    /** An arrow between two cards, given by their indexes. */
    private record Link(int from, int to, DependencyArrow arrow) {
        boolean joinsNeighbours() {
            return column(to) == column(from) + 1 && (from == 0 || row(from) == row(to));
        }
    }

    ComponentGraphView(ComponentGraphViewModel model, ComponentTexts texts, Consumer<ComponentId> onPick) {
        this.model = model;
        this.texts = texts;
        this.onPick = onPick;
        setId("component-graph");
        setNodeOrientation(NodeOrientation.LEFT_TO_RIGHT);
        setAccessibleText(texts.texts().get("graph.name"));
        setMinHeight(USE_PREF_SIZE);
        model.cardsProperty().subscribe(this::show);
        model.selectedIdProperty().subscribe(id -> showSelection());
    }

    private void show(List<ComponentCard> shown) {
        List<ComponentInfo> infos = shown.stream().map(ComponentCard::info).toList();
        if (!infos.equals(components)) {
            components = infos;
            rebuild();
        }
        for (int index = 0; index < shown.size(); index++) {
            cards.get(index).show(shown.get(index));
        }
    }

    private void rebuild() {
        cards.clear();
        links.clear();
        for (ComponentInfo info : components) {
            int index = cards.size();
            ComponentCardView card = new ComponentCardView(info.id(), texts, () -> onPick.accept(info.id()));
            card.setOnKeyPressed(key -> onKey(index, key));
            cards.add(card);
            for (ComponentDependency dependency : info.dependencies()) {
                links.add(new Link(
                        indexOf(dependency.component()), index, new DependencyArrow(info.id(), dependency, texts)));
            }
        }
        getChildren().setAll(links.stream().map(Link::arrow).toList());
        getChildren().addAll(cards);
        showSelection();
    }

    private int indexOf(ComponentId id) {
        return components.stream().map(ComponentInfo::id).toList().indexOf(id);
    }

    private void showSelection() {
        int selected = indexOf(model.selectedIdProperty().getValue());
        for (int index = 0; index < cards.size(); index++) {
            cards.get(index).setSelected(index == selected);
        }
        links.forEach(link -> link.arrow().setHighlighted(link.to() == selected));
    }

    void focusSelected() {
        cards.stream().filter(Node::isFocusTraversable).findFirst().ifPresent(Node::requestFocus);
    }

    private void onKey(int index, KeyEvent key) {
        int last = cards.size() - 1;
        int target = switch (key.getCode()) {
            case ENTER, SPACE -> index;
            case LEFT -> Math.max(0, index - 1);
            case RIGHT -> Math.min(last, index + 1);
            case UP -> index > CARDS_PER_ROW ? index - CARDS_PER_ROW : index;
            case DOWN -> index > 0 && index + CARDS_PER_ROW <= last ? index + CARDS_PER_ROW : index;
            case HOME -> 0;
            case END -> last;
            default -> -1;
        };
        if (target >= 0 && !key.isAltDown() && !key.isShortcutDown()) {
            cards.get(target).pick();
            key.consume();
        }
    }

    private static int column(int index) {
        return index == 0 ? 0 : (index - 1) % CARDS_PER_ROW + 1;
    }

    private static int row(int index) {
        return index == 0 ? 0 : (index - 1) / CARDS_PER_ROW;
    }

    private static double columnGap(double width) {
        double extra = width - (CARDS_PER_ROW + 1) * MIN_CARD_WIDTH - CARDS_PER_ROW * MIN_COLUMN_GAP;
        return Math.floor(MIN_COLUMN_GAP + Math.max(0, extra) * GAP_SHARE / CARDS_PER_ROW);
    }

    private static double cardWidth(double width) {
        return Math.max(1, Math.floor((width - CARDS_PER_ROW * columnGap(width)) / (CARDS_PER_ROW + 1)));
    }

    private double rowHeight(double width) {
        return snapSizeY(cards.stream()
                .skip(1)
                .mapToDouble(card -> card.prefHeight(cardWidth(width)))
                .max()
                .orElse(0));
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected double computePrefWidth(double height) {
        return (CARDS_PER_ROW + 1) * MIN_CARD_WIDTH + CARDS_PER_ROW * MIN_COLUMN_GAP;
    }

    @Override
    protected double computeMinWidth(double height) {
        return 0;
    }

    @Override
    protected double computePrefHeight(double width) {
        if (cards.isEmpty()) {
            return 0;
        }
        double available = width < 0 ? computePrefWidth(-1) : width;
        int lastRow = row(cards.size() - 1);
        return snapSizeY(Math.max(
                cards.getFirst().prefHeight(cardWidth(available)),
                (lastRow + 1) * rowHeight(available) + lastRow * ROW_GAP));
    }

    @Override
    protected void layoutChildren() {
        double width = cardWidth(getWidth());
        double height = rowHeight(getWidth());
        for (int index = 0; index < cards.size(); index++) {
            cards.get(index)
                    .resizeRelocate(
                            column(index) * (width + columnGap(getWidth())),
                            row(index) * (height + ROW_GAP),
                            width,
                            index == 0 ? getHeight() : height);
        }
        List<Link> detours =
                links.stream().filter(link -> !link.joinsNeighbours()).toList();
        for (Link link : links) {
            Bounds from = boundsOf(link.from());
            Bounds to = boundsOf(link.to());
            if (link.joinsNeighbours()) {
                link.arrow().drawStraight(from.getMaxX(), to.getMinX() - 2, Math.rint(to.getCenterY()) + 6);
            } else {
                // Each arrow gets its own lane in the gap above its target's row, or below the first row.
                int lane = detours.indexOf(link);
                double gapTop = Math.max(1, row(link.to())) * (height + ROW_GAP) - ROW_GAP;
                double laneY = Math.rint(gapTop + (ROW_GAP - 4) * (lane + 1) / (detours.size() + 1));
                Point2D start = link.from() == 0
                        ? new Point2D(from.getMaxX(), laneY)
                        : facing(from, laneY).add(lane * EXIT_SPACING - width / 4, 0);
                link.arrow().drawThroughLane(start, laneY, facing(to, laneY).subtract(width / 4, 0));
            }
        }
    }

    private Bounds boundsOf(int index) {
        ComponentCardView card = cards.get(index);
        return new BoundingBox(card.getLayoutX(), card.getLayoutY(), card.getWidth(), card.getHeight());
    }

    /** Returns the middle of the card's top or bottom edge, whichever faces the lane. */
    private static Point2D facing(Bounds card, double laneY) {
        return new Point2D(card.getCenterX(), card.getMinY() > laneY ? card.getMinY() - 2 : card.getMaxY());
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.componentgraph;

import dev.hearth.domain.component.ComponentDependency;
import dev.hearth.domain.component.ComponentId;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.fx.LazyTooltip;
import java.util.List;
import java.util.stream.Stream;
import javafx.collections.ObservableList;
import javafx.css.PseudoClass;
import javafx.geometry.Point2D;
import javafx.scene.Group;
import javafx.scene.control.Label;
import javafx.scene.shape.Polygon;
import javafx.scene.shape.Polyline;

/** An arrow from a component to one that needs it, labelled with the reason. A recommended order is dashed. */
final class DependencyArrow extends Group {
    private static final PseudoClass HIGHLIGHTED = PseudoClass.getPseudoClass("highlighted");
    private static final double HEAD_LENGTH = 7;
    private static final double HEAD_HALF_WIDTH = 4;

    private final Polyline line = new Polyline();
    private final Polygon head = new Polygon();
    private final Label label;

    DependencyArrow(ComponentId dependent, ComponentDependency dependency, ComponentTexts texts) {
        setId("edge-" + dependency.component() + "-" + dependent);
        getStyleClass().add("component-edge");
        setManaged(false);
        setAutoSizeChildren(false);
        line.getStyleClass().add("line");
        head.getStyleClass().add("head");
        if (dependency.strength() == ComponentDependency.Strength.RECOMMENDED) {
            line.getStrokeDashArray().setAll(4.0, 4.0);
        }
        label = Labels.wrapping(texts.edgeLabel(dependency));
        LazyTooltip.install(label, texts.texts().get(dependency.reasonKey()));
        getChildren().addAll(line, head, label);
    }

    void setHighlighted(boolean highlighted) {
        pseudoClassStateChanged(HIGHLIGHTED, highlighted);
    }

    /** Draws a horizontal arrow, with the label above it. */
    void drawStraight(double fromX, double toX, double y) {
        draw(List.of(new Point2D(fromX, y), new Point2D(toX, y)));
        double width = toX - fromX - 4;
        double height = label.prefHeight(width);
        label.resizeRelocate(fromX + 2, y - height - HEAD_HALF_WIDTH - 1, width, height);
    }

    /** Draws an arrow that runs along a horizontal lane, with the label on the lane near the target. */
    void drawThroughLane(Point2D from, double laneY, Point2D to) {
        draw(List.of(from, new Point2D(from.getX(), laneY), new Point2D(to.getX(), laneY), to));
        double width = Math.ceil(label.prefWidth(-1)) + 8;
        double height = label.prefHeight(-1);
        double x = from.getX() > to.getX() ? to.getX() + 24 : to.getX() - 24 - width;
        label.resizeRelocate(x, Math.rint(laneY - height / 2), width, height);
    }

    private void draw(List<Point2D> points) {
        Point2D tip = points.getLast();
        Point2D direction = tip.subtract(points.get(points.size() - 2)).normalize();
        Point2D base = tip.subtract(direction.multiply(HEAD_LENGTH));
        Point2D across = new Point2D(-direction.getY(), direction.getX()).multiply(HEAD_HALF_WIDTH);
        setPoints(line.getPoints(), Stream.concat(points.stream().limit(points.size() - 1L), Stream.of(base)));
        setPoints(head.getPoints(), Stream.of(tip, base.add(across), base.subtract(across)));
    }

    /** Leaves equal points alone, because every change of a shape requests another layout. */
    private static void setPoints(ObservableList<Double> target, Stream<Point2D> points) {
        List<Double> coordinates =
                points.flatMap(point -> Stream.of(point.getX(), point.getY())).toList();
        if (!coordinates.equals(target)) {
            target.setAll(coordinates);
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.engine.state.StepStatus;
import dev.hearth.ui.fx.LazyTooltip;
import dev.hearth.ui.graph.GraphLayout.Point;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.css.PseudoClass;
import javafx.scene.Parent;
import javafx.scene.shape.LineTo;
import javafx.scene.shape.MoveTo;
import javafx.scene.shape.Path;
import javafx.scene.shape.Polygon;
import javafx.scene.shape.QuadCurveTo;

/**
 * Draws a link as a line with rounded corners and an arrowhead: solid for a hard dependency, dashed for a recommended
 * one. Its tooltip gives the reason.
 */
final class LinkLine extends Parent {
    private static final double CORNER_RADIUS = 6;
    private static final double ARROW_SIZE = 7;
    private static final PseudoClass HIGHLIGHTED = PseudoClass.getPseudoClass("lit");
    private static final PseudoClass DIM = PseudoClass.getPseudoClass("dim");

    private final StepGroupLink link;
    private final Path stroke;
    private final Polygon arrowhead;

    /**
     * Creates the line.
     *
     * @param evidence supplies the evidence that the dependency is satisfied, or an empty string while it is not
     */
    LinkLine(StepGroupLink link, List<Point> points, PlanLabels labels, Supplier<LocalizableMessage> evidence) {
        this.link = link;
        setId("graph-link-" + link.from() + "-" + link.to());
        stroke = path(points);
        stroke.getStyleClass().addAll("graph-line", link.isHard() ? "hard" : "guidance");
        Point end = points.getLast();
        arrowhead = endsDownward(points)
                ? new Polygon(
                        end.x(),
                        end.y() - 1,
                        end.x() - ARROW_SIZE / 2,
                        end.y() - 1 - ARROW_SIZE,
                        end.x() + ARROW_SIZE / 2,
                        end.y() - 1 - ARROW_SIZE)
                : new Polygon(
                        end.x() - 1,
                        end.y(),
                        end.x() - 1 - ARROW_SIZE,
                        end.y() - ARROW_SIZE / 2,
                        end.x() - 1 - ARROW_SIZE,
                        end.y() + ARROW_SIZE / 2);
        arrowhead.getStyleClass().add("graph-arrow");
        Path hitArea = path(points);
        hitArea.getStyleClass().add("graph-hit");
        getChildren().addAll(stroke, arrowhead, hitArea);
        String reason = link.reasons().stream().map(labels::edgeReason).collect(Collectors.joining("\n"));
        String text = labels.texts()
                .get(link.isHard() ? "graph.link.hard" : "graph.link.guidance", java.util.Map.of("why", reason));
        LazyTooltip.install(
                hitArea,
                () -> evidence.get().isEmpty()
                        ? text
                        : labels.texts()
                                .get(
                                        "graph.link.met",
                                        java.util.Map.of("text", text, "evidence", labels.evidence(evidence.get()))));
        setAccessibleText(text);
    }

    private static Path path(List<Point> points) {
        Path path = new Path(new MoveTo(points.getFirst().x(), points.getFirst().y()));
        for (int i = 1; i < points.size() - 1; i++) {
            Point corner = points.get(i);
            Point in = toward(corner, points.get(i - 1));
            Point out = toward(corner, points.get(i + 1));
            path.getElements()
                    .addAll(new LineTo(in.x(), in.y()), new QuadCurveTo(corner.x(), corner.y(), out.x(), out.y()));
        }
        Point end = points.getLast();
        path.getElements()
                .add(
                        endsDownward(points)
                                ? new LineTo(end.x(), end.y() - ARROW_SIZE)
                                : new LineTo(end.x() - ARROW_SIZE, end.y()));
        return path;
    }

    /** Returns whether the line enters the top of a box rather than its left side. */
    private static boolean endsDownward(List<Point> points) {
        return points.getLast().x() == points.get(points.size() - 2).x();
    }

    /** Returns the point one corner radius from the corner, or halfway along a shorter segment. */
    private static Point toward(Point corner, Point other) {
        double length = Math.abs(other.x() - corner.x()) + Math.abs(other.y() - corner.y());
        double fraction = length == 0 ? 0 : Math.min(CORNER_RADIUS, length / 2) / length;
        return new Point(
                corner.x() + (other.x() - corner.x()) * fraction, corner.y() + (other.y() - corner.y()) * fraction);
    }

    StepGroupLink link() {
        return link;
    }

    /** Shows the line as running while its target runs, otherwise as done once its source is complete. */
    void updateStatus(StepStatus from, StepStatus to) {
        StepStatus shown = to.isRunning() ? StepStatus.ACTING : from.isReady() ? StepStatus.DONE : StepStatus.WAITING;
        StatusStyle.apply(stroke, shown);
        StatusStyle.apply(arrowhead, shown);
    }

    void setHighlight(boolean highlighted, boolean dim) {
        for (var shape : List.of(stroke, arrowhead)) {
            shape.pseudoClassStateChanged(HIGHLIGHTED, highlighted);
            shape.pseudoClassStateChanged(DIM, dim);
        }
        if (highlighted) {
            toFront();
        }
    }
}

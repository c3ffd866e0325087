// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import javafx.beans.property.ReadOnlyDoubleProperty;
import javafx.beans.property.ReadOnlyDoubleWrapper;
import javafx.beans.value.ChangeListener;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.Cursor;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.shape.Rectangle;
import javafx.scene.transform.Affine;

/**
 * A pannable and zoomable view of content that may be larger than the view. By default it shows all content if the text
 * stays readable, and otherwise pans to the area last passed to {@link #reveal}. This ends when the user zooms, pans or
 * chooses to fit everything.
 */
final class GraphViewport extends Region {
    private static final double MIN_SCALE = 0.35;
    private static final double MAX_SCALE = 2;
    /**
     * The smallest scale at which 13-pixel titles are still readable. Smaller status text need not be, because colours
     * and icons also show the status. At this scale, the graph of three nodes fits into the smallest window.
     */
    private static final double READABLE = 0.56;
    /** Keeps small content from being enlarged to fill a large window. */
    private static final double MAX_FIT_SCALE = 1.2;
    /** The margin shown on both sides of a revealed area, so that its predecessors and successors are visible. */
    private static final double REVEAL_MARGIN = 170;

    private enum Mode {
        READABLE,
        FIT_ALL,
        MANUAL
    }

    private final Pane content;
    private final Affine transform = new Affine();
    private final ReadOnlyDoubleWrapper left = new ReadOnlyDoubleWrapper();
    private Mode mode = Mode.READABLE;
    private Bounds revealed = new BoundingBox(0, 0, 0, 0);
    private double dragX;
    private double dragY;

    GraphViewport(Pane content) {
        this.content = content;
        content.getTransforms().add(transform);
        content.setManaged(false);
        getChildren().add(content);
        Rectangle clip = new Rectangle();
        clip.widthProperty().bind(widthProperty());
        clip.heightProperty().bind(heightProperty());
        setClip(clip);
        ChangeListener<Object> refit = (property, oldValue, newValue) -> refit();
        widthProperty().addListener(refit);
        heightProperty().addListener(refit);
        addEventHandler(ScrollEvent.SCROLL, this::onScrolled);
        addEventHandler(MouseEvent.MOUSE_PRESSED, press -> {
            dragX = press.getX() - transform.getTx();
            dragY = press.getY() - transform.getTy();
        });
        addEventHandler(MouseEvent.MOUSE_DRAGGED, drag -> {
            setCursor(Cursor.CLOSED_HAND);
            mode = Mode.MANUAL;
            panTo(drag.getX() - dragX, drag.getY() - dragY);
        });
        addEventHandler(MouseEvent.MOUSE_RELEASED, release -> setCursor(Cursor.DEFAULT));
    }

    private void onScrolled(ScrollEvent event) {
        if (event.isShortcutDown()) {
            zoom(event.getDeltaY() > 0 ? 1.15 : 1 / 1.15, event.getX(), event.getY());
        } else {
            mode = Mode.MANUAL;
            panTo(transform.getTx() + event.getDeltaX(), transform.getTy() + event.getDeltaY());
        }
        event.consume();
    }

    /** Shows all content, however small the text becomes. */
    void fitAll() {
        mode = Mode.FIT_ALL;
        refit();
    }

    /** Repositions the content after its size or the viewport's size has changed. */
    void refit() {
        if (mode == Mode.READABLE) {
            setScale(Math.clamp(fitScale(), READABLE, MAX_FIT_SCALE));
            panTo(0, 0);
            reveal(revealed);
        } else if (mode == Mode.FIT_ALL) {
            setScale(Math.clamp(fitScale(), MIN_SCALE, MAX_FIT_SCALE));
            panTo(transform.getTx(), transform.getTy());
        }
    }

    /** Returns the largest scale at which all content is visible. */
    private double fitScale() {
        return Math.min(getWidth() / content.getPrefWidth(), getHeight() / content.getPrefHeight());
    }

    void zoom(double factor) {
        zoom(factor, getWidth() / 2, getHeight() / 2);
    }

    /** Zooms while keeping the content at the given position in place. */
    private void zoom(double factor, double x, double y) {
        mode = Mode.MANUAL;
        double oldValue = transform.getMxx();
        double newValue = Math.clamp(oldValue * factor, MIN_SCALE, MAX_SCALE);
        double tx = x - (x - transform.getTx()) * newValue / oldValue;
        double ty = y - (y - transform.getTy()) * newValue / oldValue;
        setScale(newValue);
        panTo(tx, ty);
    }

    /** Returns whether the user has panned or zoomed to a view of their choice. */
    boolean isManual() {
        return mode == Mode.MANUAL;
    }

    /** Pans as little as needed to show an area of the content and its surroundings. */
    void reveal(Bounds area) {
        revealed = area;
        Bounds visible = transform.transform(area);
        double margin = Math.max(0, Math.min(REVEAL_MARGIN * scale(), (getWidth() - visible.getWidth()) / 2));
        double dx = shift(visible.getMinX() - margin, visible.getMaxX() + margin, getWidth());
        // Show as much of the top as possible, because the first lane's label is there.
        double dy = mode == Mode.READABLE
                ? Math.min(0, getHeight() - area.getMaxY() * scale()) - transform.getTy()
                : shift(visible.getMinY(), visible.getMaxY(), getHeight());
        if (dx != 0 || dy != 0) {
            panTo(transform.getTx() + dx, transform.getTy() + dy);
        }
    }

    private static double shift(double from, double to, double size) {
        return from < 0 ? -from : to > size ? size - to : 0;
    }

    /** Returns the leftmost visible x coordinate of the content. */
    ReadOnlyDoubleProperty leftProperty() {
        return left.getReadOnlyProperty();
    }

    double scale() {
        return transform.getMxx();
    }

    private void setScale(double scale) {
        transform.setMxx(scale);
        transform.setMyy(scale);
    }

    /** Pans without going past an edge. Content that is smaller than the viewport is centred. */
    private void panTo(double tx, double ty) {
        double width = content.getPrefWidth() * transform.getMxx();
        double height = content.getPrefHeight() * transform.getMxx();
        transform.setTx(width <= getWidth() ? (getWidth() - width) / 2 : Math.clamp(tx, getWidth() - width, 0));
        left.set(Math.max(0, -transform.getTx() / scale()));
        transform.setTy(height <= getHeight() ? (getHeight() - height) / 2 : Math.clamp(ty, getHeight() - height, 0));
    }

    @Override
    protected void layoutChildren() {
        content.resizeRelocate(0, 0, content.getPrefWidth(), content.getPrefHeight());
    }
}

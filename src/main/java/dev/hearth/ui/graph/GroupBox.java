// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.run.StepStatus;
import dev.hearth.ui.fx.Fonts;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.Ruler;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import javafx.css.PseudoClass;
import javafx.geometry.HPos;
import javafx.geometry.VPos;
import javafx.scene.AccessibleAction;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.text.Text;
import org.kordamp.ikonli.javafx.FontIcon;

/**
 * A group as a card: its title and state, and its steps when it is unfolded. Only pseudo-classes and words change
 * later. It measures its words and places them itself: a graph has two dozen of them, and takes a third longer to come
 * up with labels and buttons in them.
 */
final class GroupBox extends Region {
    /** Unfolded, at least: titles of steps are longer than those of groups. */
    private static final double WIDE = 206;
    /** All in a box's first row but its title: the component's picture and the room around them, in pixels. */
    private static final double BESIDE_TITLE = 36;
    /** All in its second row but the state: the state's picture, the button and the room around them, in pixels. */
    private static final double BESIDE_STATE = 52;

    static final double HEAD = 37;
    static final double ROW = 22;
    private static final double FOOT = 6;
    private static final double LEFT = 7;
    private static final double GAP = 4;
    private static final PseudoClass SELECTED = PseudoClass.getPseudoClass("selected");

    private final Group group;
    private final PlanWords words;
    private final boolean unfolded;
    private final double width;
    private final Text title;
    private final Text state = new Text();
    private final FontIcon component;
    private final Turner fold;
    private final FontIcon picture = StatusLook.picture(StepStatus.WAITING);
    private final List<StepStatus> statuses = new ArrayList<>();
    /** Empty while it is folded. */
    private final List<Label> rows = new ArrayList<>();
    /** By ordinal, title of what seems to hinder the step's wait. */
    private final SortedMap<Integer, String> causes = new TreeMap<>();

    private GroupState now;

    GroupBox(Group group, Plan plan, PlanWords words, boolean unfolded) {
        this.group = group;
        this.words = words;
        this.unfolded = unfolded;
        this.width = Math.max(
                BESIDE_TITLE + Ruler.widest(List.of(words.group(group)), "Inter Medium", 13),
                BESIDE_STATE + Ruler.widest(words.states(group.steps().size()), Fonts.TEXT, 11));
        setId("graph-group-" + group.index());
        getStyleClass().add("graph-box");
        setAccessibleRole(AccessibleRole.BUTTON);
        title = new Text(words.group(group));
        title.getStyleClass().addAll("text", "graph-title");
        state.getStyleClass().addAll("text", "graph-state");
        component = component(group.component()).picture("graph-component");
        fold = new Turner(
                unfolded ? Icon.FOLD : Icon.UNFOLD, words.texts().get(unfolded ? "graph.fold" : "graph.unfold"));
        fold.setId("graph-fold-" + group.index());
        getChildren().addAll(component, title, picture, state, fold);
        for (int step : group.steps()) {
            statuses.add(StepStatus.WAITING);
            if (unfolded) {
                rows.add(row(words.step(plan.info(step))));
            }
        }
        getChildren().addAll(rows);
        now = GroupState.of(statuses);
        tell();
    }

    @Override
    protected void layoutChildren() {
        double first = Math.max(component.prefHeight(-1), title.prefHeight(-1));
        double second = Math.max(fold.prefHeight(-1), state.prefHeight(-1));
        double top = snapPositionY((HEAD - first - second) / 2);
        double beside = place(component, LEFT, top, first);
        place(title, beside + GAP, top, first);
        beside = place(picture, LEFT, top + first, second);
        place(state, beside + GAP, top + first, second);
        double button = fold.prefWidth(-1);
        layoutInArea(fold, getWidth() - 2 - button, top + first, button, second, 0, HPos.LEFT, VPos.CENTER);
        double y = HEAD;
        for (Label row : rows) {
            layoutInArea(row, 0, y, getWidth(), ROW, 0, HPos.LEFT, VPos.CENTER);
            y += ROW;
        }
    }

    /** @return where it ends */
    private double place(Node part, double x, double y, double height) {
        double width = part.prefWidth(-1);
        layoutInArea(part, x, y, width, height, 0, HPos.LEFT, VPos.CENTER);
        return x + width;
    }

    private static Label row(String title) {
        Label row = new Label(title, StatusLook.picture(StepStatus.WAITING));
        row.getStyleClass().add("graph-step");
        row.setMinHeight(ROW);
        row.setMaxSize(Double.MAX_VALUE, ROW);
        return row;
    }

    /** What the space key does, for the mouse and for screen readers. */
    private static final class Turner extends StackPane {
        private Runnable turn = () -> {};

        Turner(Icon icon, String name) {
            super(icon.picture());
            getStyleClass().add("graph-fold");
            setAccessibleRole(AccessibleRole.BUTTON);
            setAccessibleText(name);
            setOnMouseClicked(click -> {
                click.consume();
                turn.run();
            });
        }

        @Override
        public void executeAccessibleAction(AccessibleAction action, Object... parameters) {
            if (action == AccessibleAction.FIRE) {
                turn.run();
            } else {
                super.executeAccessibleAction(action, parameters);
            }
        }
    }

    static Icon component(String component) {
        return switch (component) {
            case "downloads" -> Icon.DOWNLOAD;
            case "nodes" -> Icon.NODE;
            case "k3s" -> Icon.CLUSTER;
            case "kube-vip" -> Icon.NETWORK;
            case "join" -> Icon.NODES;
            case "finish" -> Icon.FINISH;
            case "sealed-secrets" -> Icon.SEALED;
            case "recovery" -> Icon.KIT;
            case "cert-manager" -> Icon.CERTIFICATE;
            case "metallb" -> Icon.BALANCE;
            case "traefik" -> Icon.ROUTES;
            case "argo-cd" -> Icon.SYNC;
            case "removal" -> Icon.LEAVING;
            default -> Icon.SPANNER;
        };
    }

    double wide() {
        return unfolded ? Math.max(WIDE, width) : width;
    }

    double high() {
        return unfolded ? HEAD + rows.size() * ROW + FOOT : HEAD;
    }

    Group group() {
        return group;
    }

    boolean unfolded() {
        return unfolded;
    }

    GroupState state() {
        return now;
    }

    /** @param pick hears the ordinal of the step that was clicked on */
    void onPick(IntConsumer pick, Runnable turn) {
        setOnMouseClicked(click -> {
            if (click.getButton() == MouseButton.PRIMARY && click.isStillSincePress()) {
                if (click.getClickCount() == 2) {
                    turn.run();
                } else {
                    pick.accept(rowAt(click.getPickResult().getIntersectedNode()));
                }
            }
        });
        fold.turn = turn;
    }

    private int rowAt(Node clicked) {
        for (Node node = clicked; node != null && node != this; node = node.getParent()) {
            if (node instanceof Label label && rows.contains(label)) {
                return group.steps().get(rows.indexOf(label));
            }
        }
        return foremost();
    }

    /** The step that matters most: failed, at work, next, or the last. */
    int foremost() {
        StepStatus wanted = now.status();
        int at = wanted.ready() ? statuses.size() - 1 : statuses.indexOf(wanted);
        return group.steps().get(at);
    }

    /** @param cause title of what seems to hinder the wait; empty when nothing does */
    void show(int ordinal, StepStatus status, String cause) {
        int at = group.steps().indexOf(ordinal);
        statuses.set(at, status);
        if (cause.isEmpty()) {
            causes.remove(ordinal);
        } else {
            causes.put(ordinal, cause);
        }
        if (unfolded) {
            show(rows.get(at), status, !cause.isEmpty());
        }
        now = GroupState.of(statuses);
        tell();
    }

    private static void show(Label row, StepStatus status, boolean hindered) {
        StatusLook.show((FontIcon) row.getGraphic(), status);
        StatusLook.show(row, status);
        if (hindered) {
            StatusLook.hinder(row.getGraphic());
            StatusLook.hinder(row);
        }
    }

    private void tell() {
        StatusLook.show(this, now.status());
        StatusLook.show(picture, now.status());
        boolean hindered = now.status().running() && !causes.isEmpty();
        if (hindered) {
            StatusLook.hinder(this);
            StatusLook.hinder(picture);
        }
        String words = hindered ? this.words.hindered(causes.firstEntry().getValue()) : this.words.state(now);
        state.setText(hindered ? this.words.held() : this.words.brief(now));
        setAccessibleText(this.words.groupInLane(group) + ", " + words);
    }

    /** @param step ordinal of the selected step; of another group's to select none of this */
    void select(int step) {
        pseudoClassStateChanged(SELECTED, group.steps().contains(step));
        for (int i = 0; i < rows.size(); i++) {
            rows.get(i).pseudoClassStateChanged(SELECTED, group.steps().get(i) == step);
        }
    }

    /** @param angle of the picture while the group works, in degrees */
    void turn(double angle) {
        picture.setRotate(now.status() == StepStatus.ACTING && causes.isEmpty() ? angle : 0);
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import dev.hearth.port.Preflight.Link;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Words;
import dev.hearth.ui.fx.Hint;
import dev.hearth.ui.fx.Icon;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.geometry.HPos;
import javafx.scene.AccessibleRole;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;

/**
 * How well each node reaches each other: word, picture and ground tell good from bad, the figures say how good. Where
 * there is no room for that, a picture and the round trip are left, and the rest is said of each when it is pointed at.
 */
final class LinkMap extends Column {
    /** Round trips in one home take less, in milliseconds; etcd asks for less than the second. */
    private static final double QUICK = 3;

    private static final double SLOW = 10;
    /** So many nodes have room for two figures in a line. */
    private static final int WIDE = 2;

    private final Texts texts;
    private final Label title;
    private final GridPane grid = new GridPane(6, 6);
    /** What stands in each cell, by whether there is room. */
    private final List<Consumer<Boolean>> cells = new ArrayList<>();

    private boolean folded;
    /** The width that all words need; known once they were styled. */
    private double enough;

    /** How a link fares, the best first; each is a CSS class {@code h-heat-<id>} and a word {@code link.<id>}. */
    enum Heat {
        GOOD(Icon.OK),
        FAIR(Icon.INFO),
        POOR(Icon.WARNING),
        SHUT(Icon.ERROR),
        UNKNOWN(Icon.NOT_CHECKED);

        private final Icon icon;

        Heat(Icon icon) {
            this.icon = icon;
        }

        String id() {
            return name().toLowerCase(Locale.ROOT);
        }

        static Heat of(Link link) {
            if (!link.shut().isEmpty()
                    || link.lostPercent().filter(lost -> lost == 100).isPresent()) {
                return SHUT;
            } else if (link.rttMillis().isEmpty() && link.open().isEmpty()) {
                return UNKNOWN;
            } else if (!link.whole()
                    || link.lostPercent().filter(lost -> lost > 0).isPresent()
                    || link.rttMillis().filter(rtt -> rtt > SLOW).isPresent()) {
                return POOR;
            }
            return link.rttMillis().filter(rtt -> rtt > QUICK).isPresent() ? FAIR : GOOD;
        }
    }

    LinkMap(List<Link> links, Texts texts) {
        this.texts = texts;
        setSpacing(6);
        setId("link-map");
        getStyleClass().add("h-matrix");
        title = Words.of(texts.get("link.title"), "h-medium");
        List<String> nodes = links.stream().map(Link::from).distinct().toList();
        grid.add(Words.line(texts.get("link.from-to"), "h-small", "h-muted"), 0, 0);
        for (int at = 0; at < nodes.size(); at++) {
            Label to = Words.line(nodes.get(at), "h-small", "h-strong");
            Group head = new Group(to);
            cells.add(small -> {
                to.setRotate(small ? -90 : 0);
                GridPane.setHalignment(head, small ? HPos.CENTER : HPos.LEFT);
            });
            grid.add(head, at + 1, 0);
            grid.add(Words.line(nodes.get(at), "h-small", "h-strong"), 0, at + 1);
        }
        links.forEach(link -> grid.add(
                cell(link, nodes.size() > WIDE ? "\n" : ", "),
                nodes.indexOf(link.to()) + 1,
                nodes.indexOf(link.from()) + 1));
        getChildren().addAll(title, grid);
    }

    @Override
    protected double computeMinWidth(double height) {
        return 0;
    }

    @Override
    protected void layoutChildren() {
        enough = folded ? enough : grid.prefWidth(-1);
        if (folded != getWidth() - getInsets().getLeft() - getInsets().getRight() < enough) {
            folded = !folded;
            title.setText(texts.get(folded ? "link.title.small" : "link.title"));
            cells.forEach(cell -> cell.accept(folded));
        }
        super.layoutChildren();
    }

    /** @param between two figures */
    private VBox cell(Link link, String between) {
        Heat heat = Heat.of(link);
        Label word = Words.line(texts.get("link." + heat.id()), "h-small", "h-medium");
        word.setGraphic(heat.icon.picture());
        List<String> way = Stream.of(
                        link.rttMillis().map(rtt -> texts.get("link.rtt", Map.of("rtt", figure(rtt)))),
                        link.lostPercent().map(lost -> texts.get("link.lost", Map.of("lost", String.valueOf(lost)))))
                .flatMap(Optional::stream)
                .toList();
        int all = link.open().size() + link.shut().size();
        List<String> size = Stream.of(
                        Optional.of(all)
                                .filter(some -> some > 0)
                                .map(some -> texts.get(
                                        "link.ports",
                                        Map.of(
                                                "open",
                                                String.valueOf(link.open().size()),
                                                "all",
                                                String.valueOf(some)))),
                        link.mtu()
                                .map(mtu -> texts.get(
                                        "link.mtu", Map.of("mtu", link.whole() ? String.valueOf(mtu) : "< " + mtu))))
                .flatMap(Optional::stream)
                .toList();
        VBox cell = new Column(0, word);
        Stream.of(way, size)
                .filter(some -> !some.isEmpty())
                .forEach(some -> cell.getChildren().add(Words.line(String.join(between, some), "h-small", "h-mono")));
        cell.getChildren().forEach(line -> ((Label) line).setMinWidth(USE_PREF_SIZE));
        List<Node> figures =
                List.copyOf(cell.getChildren().subList(1, cell.getChildren().size()));
        cells.add(small -> {
            word.setText(small ? link.rttMillis().map(LinkMap::figure).orElse("") : texts.get("link." + heat.id()));
            word.setContentDisplay(small ? ContentDisplay.TOP : ContentDisplay.LEFT);
            figures.forEach(line -> line.setVisible(!small));
            figures.forEach(line -> line.setManaged(!small));
        });
        cell.getStyleClass().addAll("h-heat", "h-heat-" + heat.id());
        String said = Stream.of(
                        List.of(texts.get(
                                "link.said", Map.of("from", link.from(), "to", link.to(), "word", word.getText()))),
                        way,
                        size,
                        link.shut().isEmpty()
                                ? List.<String>of()
                                : List.of(texts.get("link.closed", Map.of("ports", String.join(", ", link.shut())))))
                .flatMap(List::stream)
                .collect(Collectors.joining(", "));
        cell.setAccessibleRole(AccessibleRole.TEXT);
        cell.setAccessibleText(said);
        Hint.on(cell, said);
        return cell;
    }

    private static String figure(double millis) {
        return String.format(Locale.ROOT, "%.1f", millis);
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.preflight;

import dev.hearth.domain.message.EnumIds;
import dev.hearth.i18n.Texts;
import dev.hearth.port.Preflight.NodeLink;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.LazyTooltip;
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
 * Shows the connectivity between each pair of nodes. Each cell rates the link with a word, an icon and a background
 * colour, and shows the measurements. If space is short, only the icon and round-trip time remain, and the rest moves
 * to a tooltip.
 */
public final class NodeLinkMatrix extends VBox {
    /**
     * Round-trip thresholds in milliseconds. A home LAN stays below the first, and etcd requires less than the second.
     */
    private static final double GOOD_RTT_MILLIS = 3;

    private static final double MAX_RTT_MILLIS = 10;
    /** Up to this number of nodes, two measurements fit on one line. */
    private static final int MAX_NODES_FOR_SINGLE_LINE = 2;

    private final Texts texts;
    private final Label title;
    private final GridPane grid = new GridPane(6, 6);
    /** Callbacks that switch each cell between its full and compact form. */
    private final List<Consumer<Boolean>> compactModeHandlers = new ArrayList<>();

    private boolean compact;
    /** The width that the full form needs. Known once CSS has been applied. */
    private double fullWidth;

    /** The quality of a link, best first. Each has a CSS class {@code h-heat-<id>} and a text {@code link.<id>}. */
    enum Quality {
        GOOD(Icon.OK),
        FAIR(Icon.INFO),
        POOR(Icon.WARNING),
        BLOCKED(Icon.ERROR),
        UNKNOWN(Icon.NOT_CHECKED);

        private final Icon icon;

        Quality(Icon icon) {
            this.icon = icon;
        }

        String id() {
            return EnumIds.of(this);
        }

        static Quality of(NodeLink link) {
            if (!link.blockedPorts().isEmpty()
                    || link.lostPercent().filter(lost -> lost == 100).isPresent()) {
                return BLOCKED;
            } else if (link.rttMillis().isEmpty() && link.openPorts().isEmpty()) {
                return UNKNOWN;
            } else if (!link.mtuOk()
                    || link.lostPercent().filter(lost -> lost > 0).isPresent()
                    || link.rttMillis().filter(rtt -> rtt > MAX_RTT_MILLIS).isPresent()) {
                return POOR;
            }
            return link.rttMillis().filter(rtt -> rtt > GOOD_RTT_MILLIS).isPresent() ? FAIR : GOOD;
        }
    }

    public NodeLinkMatrix(List<NodeLink> links, Texts texts) {
        this.texts = texts;
        setSpacing(6);
        setId("link-map");
        getStyleClass().add("h-matrix");
        title = Labels.wrapping(texts.get("link.title"), "h-medium");
        List<String> nodes = links.stream().map(NodeLink::from).distinct().toList();
        grid.add(Labels.singleLine(texts.get("link.from-to"), "h-small", "h-muted"), 0, 0);
        for (int index = 0; index < nodes.size(); index++) {
            Label to = Labels.singleLine(nodes.get(index), "h-small", "h-strong");
            Group header = new Group(to);
            compactModeHandlers.add(small -> {
                to.setRotate(small ? -90 : 0);
                GridPane.setHalignment(header, small ? HPos.CENTER : HPos.LEFT);
            });
            grid.add(header, index + 1, 0);
            grid.add(Labels.singleLine(nodes.get(index), "h-small", "h-strong"), 0, index + 1);
        }
        links.forEach(link -> grid.add(
                cell(link, nodes.size() > MAX_NODES_FOR_SINGLE_LINE ? "\n" : ", "),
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
        fullWidth = compact ? fullWidth : grid.prefWidth(-1);
        if (compact != getWidth() - getInsets().getLeft() - getInsets().getRight() < fullWidth) {
            compact = !compact;
            title.setText(texts.get(compact ? "link.title.small" : "link.title"));
            compactModeHandlers.forEach(cell -> cell.accept(compact));
        }
        super.layoutChildren();
    }

    /**
     * Creates the cell for a link.
     *
     * @param separator the separator between two measurements
     */
    private VBox cell(NodeLink link, String separator) {
        Quality quality = Quality.of(link);
        Label ratingLabel = Labels.singleLine(texts.get("link." + quality.id()), "h-small", "h-medium");
        ratingLabel.setGraphic(quality.icon.create());
        List<String> latency = Stream.of(
                        link.rttMillis().map(rtt -> texts.get("link.rtt", Map.of("rtt", formatMillis(rtt)))),
                        link.lostPercent().map(lost -> texts.get("link.lost", Map.of("lost", String.valueOf(lost)))))
                .flatMap(Optional::stream)
                .toList();
        int portCount = link.openPorts().size() + link.blockedPorts().size();
        List<String> portsAndMtu = Stream.of(
                        Optional.of(portCount)
                                .filter(value -> value > 0)
                                .map(value -> texts.get(
                                        "link.ports",
                                        Map.of(
                                                "open",
                                                String.valueOf(link.openPorts().size()),
                                                "all",
                                                String.valueOf(value)))),
                        link.mtu()
                                .map(mtu -> texts.get(
                                        "link.mtu", Map.of("mtu", link.mtuOk() ? String.valueOf(mtu) : "< " + mtu))))
                .flatMap(Optional::stream)
                .toList();
        VBox cell = new VBox(0, ratingLabel);
        Stream.of(latency, portsAndMtu)
                .filter(value -> !value.isEmpty())
                .forEach(value ->
                        cell.getChildren().add(Labels.singleLine(String.join(separator, value), "h-small", "h-mono")));
        cell.getChildren().forEach(line -> ((Label) line).setMinWidth(USE_PREF_SIZE));
        List<Node> measurements =
                List.copyOf(cell.getChildren().subList(1, cell.getChildren().size()));
        compactModeHandlers.add(small -> {
            ratingLabel.setText(
                    small
                            ? link.rttMillis().map(NodeLinkMatrix::formatMillis).orElse("")
                            : texts.get("link." + quality.id()));
            ratingLabel.setContentDisplay(small ? ContentDisplay.TOP : ContentDisplay.LEFT);
            measurements.forEach(line -> line.setVisible(!small));
            measurements.forEach(line -> line.setManaged(!small));
        });
        cell.getStyleClass().addAll("h-heat", "h-heat-" + quality.id());
        String description = Stream.of(
                        List.of(texts.get(
                                "link.description",
                                Map.of("from", link.from(), "to", link.to(), "word", ratingLabel.getText()))),
                        latency,
                        portsAndMtu,
                        link.blockedPorts().isEmpty()
                                ? List.<String>of()
                                : List.of(texts.get(
                                        "link.closed", Map.of("ports", String.join(", ", link.blockedPorts())))))
                .flatMap(List::stream)
                .collect(Collectors.joining(", "));
        cell.setAccessibleRole(AccessibleRole.TEXT);
        cell.setAccessibleText(description);
        LazyTooltip.install(cell, description);
        return cell;
    }

    private static String formatMillis(double millis) {
        return String.format(Locale.ROOT, "%.1f", millis);
    }
}

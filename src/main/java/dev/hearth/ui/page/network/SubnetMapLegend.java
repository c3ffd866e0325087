// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import dev.hearth.domain.network.AddressClaims;
import dev.hearth.domain.network.AddressOwner.Kind;
import dev.hearth.domain.network.AddressRange;
import dev.hearth.domain.network.Cidr;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.CachingVBox;
import dev.hearth.ui.control.Labels;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** The legend of the subnet map, with the addresses of each colour. */
final class SubnetMapLegend extends FlowPane {
    /** Width of one entry, in pixels. */
    private static final double ENTRY_WIDTH = 152;

    private static final List<Kind> KINDS = List.of(
            Kind.VIP,
            Kind.POOL,
            Kind.TRAEFIK,
            Kind.NODE,
            Kind.DHCP,
            Kind.RESERVED,
            Kind.GATEWAY,
            Kind.DNS,
            Kind.DESKTOP);

    private final Texts texts;

    SubnetMapLegend(Texts texts) {
        this.texts = texts;
        setHgap(12);
        setVgap(7);
        setPrefWrapLength(ENTRY_WIDTH);
        setMinWidth(ENTRY_WIDTH);
    }

    /**
     * Rebuilds the legend.
     *
     * @param anyResponded whether any device responded
     */
    void show(Optional<AddressClaims> claims, boolean conflicts, boolean anyResponded) {
        getChildren().clear();
        claims.ifPresent(present -> {
            for (Kind kind : KINDS) {
                List<AddressRange> ranges = present.list().stream()
                        .filter(claim -> claim.owner().kind() == kind)
                        .map(claim -> claim.addresses())
                        .sorted(Comparator.comparing(AddressRange::first))
                        .toList();
                if (!ranges.isEmpty()) {
                    getChildren()
                            .add(row(
                                    kind.id(), texts.get("legend." + kind.id()), abbreviate(present.subnet(), ranges)));
                }
            }
            present.subnet()
                    .broadcast()
                    .ifPresent(broadcast -> getChildren()
                            .add(row(
                                    "network",
                                    texts.get("legend.network"),
                                    abbreviate(
                                            present.subnet(),
                                            List.of(
                                                    AddressRange.single(
                                                            present.subnet().first()),
                                                    AddressRange.single(broadcast))))));
            if (conflicts) {
                getChildren().add(row("conflict", texts.get("legend.conflict"), ""));
            }
            if (anyResponded) {
                getChildren().add(row("answers", texts.get("legend.answers"), ""));
            }
            getChildren().add(row("free", texts.get("map.free"), ""));
        });
    }

    private Node row(String id, String name, String addresses) {
        Region swatch = new Region();
        swatch.getStyleClass().addAll("h-swatch", "h-swatch-" + id);
        VBox labels = new CachingVBox(0, Labels.singleLine(name, "h-small"));
        if (!addresses.isEmpty()) {
            labels.getChildren().add(Labels.wrapping(addresses, "h-mono", "h-small", "h-muted"));
        }
        HBox row = new HBox(8, swatch, labels);
        row.setPrefWidth(ENTRY_WIDTH);
        row.setAlignment(Pos.TOP_LEFT);
        row.setAccessibleText(name + " " + addresses);
        return row;
    }

    /** Formats ranges without the subnet's common prefix, such as .201–.220. */
    private String abbreviate(Cidr subnet, List<AddressRange> ranges) {
        if (ranges.size() > 3) {
            return texts.get("legend.count", Map.of("count", String.valueOf(ranges.size())));
        }
        return String.join(
                " ",
                ranges.stream()
                        .map(range -> range.size() == 1
                                ? hostPart(subnet, range.first().toString())
                                : hostPart(subnet, range.first().toString()) + "–"
                                        + hostPart(subnet, range.last().toString()))
                        .toList());
    }

    private static String hostPart(Cidr subnet, String address) {
        String[] parts = address.split("\\.", -1);
        return !subnet.contains(Ipv4.of(address))
                ? address
                : subnet.prefix() >= 24 ? "." + parts[3] : "." + parts[2] + "." + parts[3];
    }
}

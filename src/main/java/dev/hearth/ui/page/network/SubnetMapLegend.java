// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import dev.hearth.domain.network.AddressClaims;
import dev.hearth.domain.network.AddressOwner;
import dev.hearth.domain.network.AddressOwner.Kind;
import dev.hearth.domain.network.AddressRange;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.subnetmap.AddressAbbreviations;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;

/**
 * The legend of the subnet map, for the colours that the address bar does not label. Conflicts have no entry, because
 * the legend would grow during a drag and move the map under the pointer.
 */
final class SubnetMapLegend extends FlowPane {
    private static final List<Kind> KINDS = List.of(Kind.TRAEFIK, Kind.DNS, Kind.DESKTOP);

    private final Texts texts;

    SubnetMapLegend(Texts texts) {
        this.texts = texts;
        setHgap(12);
        setVgap(2);
        setMinWidth(0);
    }

    /** @param anyResponded whether any device responded */
    void show(Optional<AddressClaims> claims, boolean anyResponded) {
        getChildren().clear();
        claims.ifPresent(present -> {
            for (Kind kind : KINDS) {
                List<AddressRange> ranges = present.list().stream()
                        .filter(claim -> claim.owner().kind() == kind)
                        .map(claim -> claim.addresses())
                        .filter(range -> !isCoveredByGateway(present, kind, range))
                        .toList();
                if (!ranges.isEmpty()) {
                    getChildren()
                            .add(row(
                                    kind.id(),
                                    texts.get("legend." + kind.id()),
                                    AddressAbbreviations.format(present.subnet(), ranges)));
                }
            }
            if (anyResponded) {
                getChildren().add(row("in-use", texts.get("legend.in-use"), ""));
            }
        });
    }

    /** The router is often also the DNS server, and its cell then has the gateway's colour. */
    private static boolean isCoveredByGateway(AddressClaims claims, Kind kind, AddressRange range) {
        return kind == Kind.DNS
                && claims.of(AddressOwner.GATEWAY).filter(range::equals).isPresent();
    }

    private Node row(String id, String name, String addresses) {
        Region swatch = new Region();
        swatch.getStyleClass().addAll("h-swatch", "h-swatch-" + id);
        HBox row = new HBox(5, swatch, Labels.singleLine(name, "h-small"));
        if (!addresses.isEmpty()) {
            row.getChildren().add(Labels.singleLine(addresses, "h-small", "h-muted"));
        }
        row.setAlignment(Pos.TOP_LEFT);
        row.setAccessibleText(name + " " + addresses);
        return row;
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import dev.hearth.domain.network.AddressConflict;
import dev.hearth.domain.network.AddressOwner;
import dev.hearth.domain.network.DiscoveredDevice;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.RelativeTime;
import dev.hearth.ui.subnetmap.SubnetMapLabels;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats address owners (the roles that an IP address has in the plan, such as a node, the VIP or the DHCP range) and
 * their conflicts as text.
 */
record AddressOwnerLabels(Texts texts, NetworkScanViewModel scan, InstantSource clock) implements SubnetMapLabels {
    @Override
    public String name() {
        return texts.get("map.table");
    }

    @Override
    public String ownerLabel(AddressOwner owner) {
        return texts.get("kind." + owner.kind().id());
    }

    /** Returns the owner's name as used within a sentence. */
    private String ownerPhrase(AddressOwner owner) {
        return texts.get("owner." + owner.kind().id(), Map.of("name", owner.name()));
    }

    @Override
    public String describe(Ipv4 address, List<AddressOwner> owners) {
        String ownerText = owners.isEmpty()
                ? unownedLabel(scan.occupancy().getValue().findDevice(address))
                : String.join(", ", owners.stream().map(this::ownerPhrase).toList());
        String cell = texts.get("map.cell", Map.of("address", address, "owners", ownerText));
        return scan.occupancy()
                .getValue()
                .findDevice(address)
                .map(sighting -> texts.get("map.cell.seen", Map.of("cell", cell, "seen", describeSighting(sighting))))
                .orElse(cell);
    }

    /** Returns the label of an address that has no owner in the plan: in use if a device responds, otherwise free. */
    String unownedLabel(Optional<DiscoveredDevice> response) {
        return texts.get(response.isPresent() ? "map.other" : "map.free");
    }

    /** Describes when a device responded and what is known about it. */
    String describeSighting(DiscoveredDevice sighting) {
        String age =
                texts.get("map.seen", Map.of("age", RelativeTime.format(sighting.seenAt(), clock.instant(), texts)));
        return Stream.of(age, vendor(sighting), sighting.name(), sighting.mac())
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(", "));
    }

    /** Describes a device briefly, with the age first so that it stays visible in a narrow column. */
    String describeSightingBriefly(DiscoveredDevice sighting) {
        String ownerText = Stream.of(sighting.name().split("\\.", 2)[0], vendor(sighting))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(", "));
        return RelativeTime.format(sighting.seenAt(), clock.instant(), texts) + ", "
                + (ownerText.isEmpty() ? sighting.mac() : ownerText);
    }

    private String vendor(DiscoveredDevice sighting) {
        return sighting.hasLocallyAdministeredMac()
                ? texts.get("map.randomized-mac")
                : scan.vendorsProperty().get().getOrDefault(sighting.mac(), "");
    }

    String describeConflict(AddressConflict conflict) {
        return texts.get(
                "conflict." + conflict.code().id(),
                Map.of(
                        "owner", ownerPhrase(conflict.owner()),
                        "other", ownerPhrase(conflict.other()),
                        "addresses", conflict.addresses()));
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.subnetmap;

import dev.hearth.domain.network.AddressClaim;
import dev.hearth.domain.network.AddressClaims;
import dev.hearth.domain.network.AddressMap;
import dev.hearth.domain.network.AddressOwner;
import dev.hearth.domain.network.AddressRange;
import dev.hearth.domain.network.Ipv4;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A planned address range that is being dragged with the mouse or keyboard. Addresses discovered on the LAN cannot be
 * dragged.
 */
record DraggedAddressRange(AddressOwner owner, RangeDrag drag) {
    private static final Set<AddressOwner.Kind> MOVABLE = EnumSet.of(
            AddressOwner.Kind.VIP,
            AddressOwner.Kind.POOL,
            AddressOwner.Kind.TRAEFIK,
            AddressOwner.Kind.DHCP,
            AddressOwner.Kind.RESERVED);
    private static final Set<AddressOwner.Kind> RESIZABLE =
            EnumSet.of(AddressOwner.Kind.POOL, AddressOwner.Kind.DHCP, AddressOwner.Kind.RESERVED);

    /**
     * Grabs the movable range at a cell.
     *
     * @param allowResize whether grabbing an end moves only that end
     */
    static Optional<DraggedAddressRange> grab(AddressMap map, AddressClaims claims, int cell, boolean allowResize) {
        Ipv4 address = map.address(cell);
        return map.owners(cell).stream()
                .filter(owner -> MOVABLE.contains(owner.kind()))
                .findFirst()
                .flatMap(owner -> claims.of(owner)
                        .map(range -> new DraggedAddressRange(
                                owner,
                                allowResize && RESIZABLE.contains(owner.kind())
                                        ? RangeDrag.begin(range, address)
                                        : new RangeDrag(range, RangeDrag.Handle.WHOLE, address))));
    }

    /**
     * Grabs the resizable range at a cell, even if a single-address owner covers that cell. The ingress IP, for
     * example, is the first address of the MetalLB pool.
     */
    static Optional<DraggedAddressRange> grabForResize(AddressMap map, AddressClaims claims, int cell) {
        return map.owners(cell).stream()
                .filter(owner -> RESIZABLE.contains(owner.kind()))
                .findFirst()
                .flatMap(owner -> claims.of(owner)
                        .map(range -> new DraggedAddressRange(owner, RangeDrag.begin(range, map.address(cell)))))
                .or(() -> grab(map, claims, cell, true));
    }

    /** Returns whether an owner's range can be dragged. An owner with several ranges is edited only as text. */
    static boolean isMovable(AddressClaims claims, AddressOwner owner) {
        return MOVABLE.contains(owner.kind()) && claims.of(owner).isPresent();
    }

    /** Returns the claims whose ends have handles. */
    static List<AddressClaim> resizableRanges(AddressClaims claims) {
        return claims.list().stream()
                .filter(claim -> RESIZABLE.contains(claim.owner().kind()) && isMovable(claims, claim.owner()))
                .toList();
    }

    AddressRange rangeAt(Ipv4 pointer, AddressClaims claims) {
        return drag.rangeAt(pointer, claims.subnet().hosts());
    }
}

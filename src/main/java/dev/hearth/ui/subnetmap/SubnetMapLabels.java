// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.subnetmap;

import dev.hearth.domain.network.AddressOwner;
import dev.hearth.domain.network.Ipv4;
import java.util.List;

/** Supplies the texts of a subnet map. */
public interface SubnetMapLabels {
    /** Returns the accessible name of the map while no address is hovered or selected. */
    String name();

    /** Returns the label for an owner's range. */
    String ownerLabel(AddressOwner owner);

    /** Describes an address with everything known about it. */
    String describe(Ipv4 address, List<AddressOwner> owners);
}

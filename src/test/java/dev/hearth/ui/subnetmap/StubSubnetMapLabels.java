// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.subnetmap;

import dev.hearth.domain.network.AddressOwner;
import dev.hearth.domain.network.Ipv4;
import java.util.List;

/** Map labels that need no text bundle. */
final class StubSubnetMapLabels implements SubnetMapLabels {
    @Override
    public String name() {
        return "map";
    }

    @Override
    public String ownerLabel(AddressOwner owner) {
        return owner.toString();
    }

    @Override
    public String describe(Ipv4 address, List<AddressOwner> owners) {
        return address + " " + owners;
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.subnetmap;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.network.AddressRange;
import dev.hearth.domain.network.Cidr;
import dev.hearth.domain.network.Ipv4;
import org.junit.jupiter.api.Test;

class RangeDragTest {
    private static final AddressRange HOSTS = Cidr.of("10.0.0.0/24").hosts();
    private static final AddressRange RANGE = AddressRange.of("10.0.0.100-10.0.0.109");

    @Test
    void movesWholeRangeWhenGrabbedInMiddle() {
        assertEquals(AddressRange.of("10.0.0.105-10.0.0.114"), drag("10.0.0.104", "10.0.0.109"));
    }

    @Test
    void keepsRangeInsideSubnet() {
        assertEquals(AddressRange.of("10.0.0.245-10.0.0.254"), drag("10.0.0.104", "10.0.0.255"));
        assertEquals(AddressRange.of("10.0.0.1-10.0.0.10"), drag("10.0.0.104", "10.0.0.0"));
    }

    @Test
    void movesOneEndWithoutCrossingTheOther() {
        assertEquals(AddressRange.of("10.0.0.90-10.0.0.109"), drag("10.0.0.100", "10.0.0.90"));
        assertEquals(AddressRange.of("10.0.0.109"), drag("10.0.0.100", "10.0.0.200"));
        assertEquals(AddressRange.of("10.0.0.100-10.0.0.120"), drag("10.0.0.109", "10.0.0.120"));
        assertEquals(AddressRange.of("10.0.0.100"), drag("10.0.0.109", "10.0.0.7"));
    }

    private static AddressRange drag(String from, String to) {
        return RangeDrag.begin(RANGE, Ipv4.of(from)).rangeAt(Ipv4.of(to), HOSTS);
    }
}

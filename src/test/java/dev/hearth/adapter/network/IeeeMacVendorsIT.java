// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class IeeeMacVendorsIT {
    private final IeeeMacVendors vendors = new IeeeMacVendors();

    @Test
    void returnsFamiliarNamesForCommonVendors() {
        assertEquals(
                Map.of(
                        "b8:27:eb:99:00:aa",
                        "Raspberry Pi",
                        "dc:a6:32:00:00:01",
                        "Raspberry Pi",
                        "00:11:32:aa:bb:cc",
                        "Synology",
                        "3c:a6:2f:01:02:03",
                        "AVM"),
                vendors.findVendors(
                        Set.of("b8:27:eb:99:00:aa", "dc:a6:32:00:00:01", "00:11:32:aa:bb:cc", "3c:a6:2f:01:02:03")));
    }

    @Test
    void prefersLongestPrefix() {
        assertEquals(
                Map.of("8c:1f:64:34:a1:23", "Raspberry Pi", "c8:5c:e2:7a:bc:de", "Synergy Systems And"),
                vendors.findVendors(Set.of("8c:1f:64:34:a1:23", "c8:5c:e2:7a:bc:de")));
    }

    @Test
    void returnsNoVendorForLocallyAdministeredAddress() {
        assertEquals(Map.of(), vendors.findVendors(Set.of("5a:91:d5:00:00:11", "")));
        assertEquals(Map.of(), vendors.findVendors(Set.of()));
    }
}

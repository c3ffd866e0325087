// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.network.AddressClaims;
import dev.hearth.domain.network.AddressOwner;
import dev.hearth.domain.network.AddressRange;
import dev.hearth.domain.network.Cidr;
import java.util.List;
import org.junit.jupiter.api.Test;

class AddressFieldPlaceholderTest {
    @Test
    void usesEnteredSubnet() {
        AddressClaims large = new AddressClaims(Cidr.of("10.20.0.0/16"), List.of());
        assertEquals("10.20.0.2-10", AddressFieldPlaceholder.of("network.reserved", "192.168.1.2-10", large));
        assertEquals("10.20.0.201", AddressFieldPlaceholder.of("network.traefik", "192.168.1.201", large));
        assertEquals(
                "10.20.255.201",
                AddressFieldPlaceholder.of(
                        "network.traefik",
                        "192.168.1.201",
                        large.withClaim(AddressOwner.TRAEFIK, AddressRange.of("10.20.255.201"))),
                "the placeholder is the address that the plan already uses");
        assertEquals("k8s.home.arpa", AddressFieldPlaceholder.of("network.api-name", "k8s.home.arpa", large));
        assertEquals(
                "192.168.1.2-10",
                AddressFieldPlaceholder.of(
                        "network.reserved", "192.168.1.2-10", new AddressClaims(Cidr.of("192.168.5.64/27"), List.of())),
                "the default example is kept if the adapted one would be outside the subnet");
    }
}

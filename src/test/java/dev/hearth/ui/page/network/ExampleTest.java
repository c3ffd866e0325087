// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.net.AddressRange;
import dev.hearth.domain.net.Cidr;
import dev.hearth.domain.net.Claims;
import dev.hearth.domain.net.Owner;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExampleTest {
    @Test
    void anExampleIsInTheSubnetThatWasEntered() {
        Claims large = new Claims(Cidr.of("10.20.0.0/16"), List.of());
        assertEquals("10.20.0.2-10", Example.of("network.reserved", "192.168.1.2-10", large));
        assertEquals("10.20.0.201", Example.of("network.traefik", "192.168.1.201", large));
        assertEquals(
                "10.20.255.201",
                Example.of(
                        "network.traefik",
                        "192.168.1.201",
                        large.with(Owner.TRAEFIK, AddressRange.of("10.20.255.201"))),
                "the plan's own");
        assertEquals("k8s.home.arpa", Example.of("network.api-name", "k8s.home.arpa", large));
        assertEquals(
                "192.168.1.2-10",
                Example.of("network.reserved", "192.168.1.2-10", new Claims(Cidr.of("192.168.5.64/27"), List.of())),
                "not an address that is outside of it");
    }
}

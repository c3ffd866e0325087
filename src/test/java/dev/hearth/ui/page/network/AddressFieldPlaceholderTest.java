// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.network.Cidr;
import org.junit.jupiter.api.Test;

class AddressFieldPlaceholderTest {
    @Test
    void adaptsExampleToSubnet() {
        assertEquals("e.g. 10.20.0.2-10", AddressFieldPlaceholder.of("e.g. 192.168.1.2-10", Cidr.of("10.20.0.0/16")));
    }

    @Test
    void keepsExampleIfAdaptedOneWouldBeOutsideSubnet() {
        assertEquals("192.168.1.2-10", AddressFieldPlaceholder.of("192.168.1.2-10", Cidr.of("192.168.5.64/27")));
    }
}

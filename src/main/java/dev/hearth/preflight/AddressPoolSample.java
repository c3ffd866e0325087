// SPDX-License-Identifier: Apache-2.0
package dev.hearth.preflight;

import dev.hearth.domain.network.AddressRanges;
import dev.hearth.domain.network.Ipv4;
import java.util.List;

/**
 * Selects the addresses of the MetalLB address pool to probe for IP conflicts. A node probes them all at once, so there
 * are at most 64.
 */
final class AddressPoolSample {
    private static final int MAX_ADDRESSES = 64;

    private AddressPoolSample() {}

    static List<Ipv4> of(AddressRanges pool) {
        return pool.addresses().limit(MAX_ADDRESSES).toList();
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import java.util.Map;
import java.util.Set;

/** Looks up the manufacturers of devices by MAC address. */
@FunctionalInterface
public interface MacVendorLookup {
    /**
     * Reads a bundled file on every call, which takes tens of milliseconds, so do not call it on the FX thread.
     *
     * @param macs in the form {@code aa:bb:cc:dd:ee:ff}
     * @return vendor names by MAC address, omitting unregistered ones such as those of virtual machines and phones with
     *     randomized addresses
     */
    Map<String, String> findVendors(Set<String> macs);
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.network;

import java.time.Instant;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A device that responded to a network scan.
 *
 * @param seenAt when it last responded
 * @param ports the open TCP ports; empty if none is open or none was probed
 * @param mac the MAC address as {@code aa:bb:cc:dd:ee:ff}; empty if unknown
 * @param name the host name from reverse DNS; empty if there is none
 */
public record DiscoveredDevice(Ipv4 address, Instant seenAt, SortedSet<Integer> ports, String mac, String name) {
    public DiscoveredDevice {
        ports = Collections.unmodifiableSortedSet(new TreeSet<>(ports));
    }

    /**
     * Returns whether the MAC address is locally administered (IEEE 802, second bit), as with a phone's private address
     * or a virtual machine.
     */
    public boolean hasLocallyAdministeredMac() {
        return mac.length() > 1 && (Character.digit(mac.charAt(1), 16) & 2) != 0;
    }

    /**
     * Returns the newer observation, with missing values filled in from the older one. Nothing is carried over if the
     * MAC addresses differ, because that is another device.
     */
    DiscoveredDevice merge(DiscoveredDevice other) {
        boolean otherIsOlder = other.seenAt.isBefore(seenAt);
        DiscoveredDevice newer = otherIsOlder ? this : other;
        DiscoveredDevice earlier = otherIsOlder ? other : this;
        boolean sameDevice = newer.mac.isEmpty() || earlier.mac.isEmpty() || newer.mac.equals(earlier.mac);
        return !sameDevice
                ? newer
                : new DiscoveredDevice(
                        address,
                        newer.seenAt,
                        newer.ports.isEmpty() ? earlier.ports : newer.ports,
                        newer.mac.isEmpty() ? earlier.mac : newer.mac,
                        newer.name.isEmpty() ? earlier.name : newer.name);
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import java.util.Locale;

/** Routers that homes have, by where their settings for DHCP are. */
enum Router {
    OTHER,
    /** docs.netgate.com/pfsense/en/latest/services/dhcp/ipv4.html: the same page with Kea and ISC DHCP. */
    PFSENSE,
    /**
     * docs.opnsense.org/manual/dnsmasq.html, the DHCP server of its setup wizard, and
     * docs.opnsense.org/manual/kea.html.
     */
    OPNSENSE,
    /** help.ui.com, "UniFi DHCP Server"; the range can be typed only while the network does not scale by itself. */
    UNIFI,
    /** service.avm.de/help, "IPv4 Settings"; since FRITZ!OS 8 the switch for an address has a shorter name. */
    FRITZBOX,
    /** openwrt.org/docs/guide-user/base-system/dhcp: {@code start} counts from the subnet's first address. */
    OPENWRT;

    /** As in text keys: {@code router.<id>}. */
    String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}

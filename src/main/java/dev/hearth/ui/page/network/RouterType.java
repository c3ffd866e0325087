// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import dev.hearth.domain.message.EnumIds;

/** Common home routers, distinguished by where their DHCP settings are. */
enum RouterType {
    OTHER,
    /** See docs.netgate.com/pfsense/en/latest/services/dhcp/ipv4.html. Kea and ISC DHCP use the same page. */
    PFSENSE,
    /**
     * See docs.opnsense.org/manual/dnsmasq.html (the setup wizard's DHCP server) and docs.opnsense.org/manual/kea.html.
     */
    OPNSENSE,
    /** See help.ui.com, "UniFi DHCP Server". The range is editable only while automatic network scaling is off. */
    UNIFI,
    /**
     * See service.avm.de/help, "IPv4 Settings". Since FRITZ!OS 8, the option that reserves an address has a shorter
     * name.
     */
    FRITZBOX,
    /** See openwrt.org/docs/guide-user/base-system/dhcp. {@code start} is an offset from the subnet's first address. */
    OPENWRT;

    /** Returns the ID used in text keys: {@code router.<id>}. */
    String id() {
        return EnumIds.of(this);
    }
}

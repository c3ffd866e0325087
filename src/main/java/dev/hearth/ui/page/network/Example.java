// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import dev.hearth.domain.net.AddressRange;
import dev.hearth.domain.net.Claims;
import dev.hearth.domain.net.Owner;
import java.util.Optional;

/** What an empty field shows: the address that holds in its place, else one as it could be in the user's own subnet. */
final class Example {
    private static final String USUAL = "192.168.1.";
    /** How many bits the subnet of the usual examples has. */
    private static final int PREFIX = 24;

    private Example() {}

    /** @param usual from the text bundle */
    static String of(String key, String usual, Claims claims) {
        Optional<AddressRange> holds = key.equals("network.traefik") ? claims.of(Owner.TRAEFIK) : Optional.empty();
        String network = claims.subnet().network().toString();
        return holds.map(range -> range.first().toString())
                .orElse(
                        claims.subnet().prefix() > PREFIX
                                ? usual
                                : usual.replace(USUAL, network.substring(0, network.lastIndexOf('.') + 1)));
    }
}

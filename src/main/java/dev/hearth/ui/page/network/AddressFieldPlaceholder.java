// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import dev.hearth.domain.network.AddressClaims;
import dev.hearth.domain.network.AddressOwner;
import dev.hearth.domain.network.AddressRange;
import java.util.Optional;

/**
 * Computes the placeholder of an empty address field: the value that applies by default, or else an example in the
 * user's subnet.
 */
final class AddressFieldPlaceholder {
    private static final String DEFAULT_NETWORK = "192.168.1.";
    /** The prefix length of the subnet used in the default examples. */
    private static final int DEFAULT_PREFIX_LENGTH = 24;

    private AddressFieldPlaceholder() {}

    /**
     * Returns the placeholder.
     *
     * @param defaultExample the default example from the text bundle
     */
    static String of(String key, String defaultExample, AddressClaims claims) {
        Optional<AddressRange> effective =
                key.equals("network.traefik") ? claims.of(AddressOwner.TRAEFIK) : Optional.empty();
        String network = claims.subnet().network().toString();
        return effective
                .map(range -> range.first().toString())
                .orElse(
                        claims.subnet().prefix() > DEFAULT_PREFIX_LENGTH
                                ? defaultExample
                                : defaultExample.replace(
                                        DEFAULT_NETWORK, network.substring(0, network.lastIndexOf('.') + 1)));
    }
}

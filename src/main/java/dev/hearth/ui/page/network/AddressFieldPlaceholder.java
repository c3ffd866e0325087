// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import dev.hearth.domain.network.Cidr;

/** Adapts the example in an empty address field to the user's subnet. */
final class AddressFieldPlaceholder {
    private static final String DEFAULT_NETWORK = "192.168.1.";
    /** The prefix length of the subnet used in the default examples. */
    private static final int DEFAULT_PREFIX_LENGTH = 24;

    private AddressFieldPlaceholder() {}

    /** @param defaultExample the default example from the text bundle */
    static String of(String defaultExample, Cidr subnet) {
        String network = subnet.network().toString();
        return subnet.prefix() > DEFAULT_PREFIX_LENGTH
                ? defaultExample
                : defaultExample.replace(DEFAULT_NETWORK, network.substring(0, network.lastIndexOf('.') + 1));
    }
}

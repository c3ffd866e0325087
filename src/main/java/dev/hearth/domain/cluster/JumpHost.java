// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.cluster;

import java.util.Optional;

/**
 * A single SSH jump host in the format of {@code ssh -J}: {@code [user@]host[:port]}.
 *
 * @param user empty to use the node's user
 */
record JumpHost(String user, String host, int port) {
    /** Disables the shared jump host for a node, like {@code ProxyJump none} in ssh_config(5). */
    static final String NONE = "none";

    static Optional<JumpHost> parse(String text) {
        int at = text.lastIndexOf('@');
        int colon = text.indexOf(':', at + 1);
        String user = at < 0 ? "" : text.substring(0, at);
        Optional<String> host = FieldValidators.host(text.substring(at + 1, colon < 0 ? text.length() : colon));
        Optional<Integer> port = colon < 0 ? Optional.of(22) : FieldValidators.port(text.substring(colon + 1));
        if (host.isEmpty()
                || port.isEmpty()
                || (at >= 0 && FieldValidators.user(user).isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(new JumpHost(user, host.get(), port.get()));
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.hostkey;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.port.SshHostKey;

/**
 * A host key that the user has not confirmed yet.
 *
 * @param node the node name, or empty for a jump host
 */
public record UnconfirmedHostKey(String node, SshAccess access, SshHostKey key) {
    /** Returns whether a different key was confirmed for this host. */
    boolean isChanged() {
        return key.trust() == SshHostKey.Trust.CHANGED;
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import java.util.List;

/**
 * The SSH host key of a machine.
 *
 * @param type such as {@code ssh-ed25519}
 * @param base64 the key as in known_hosts
 * @param fingerprint {@code SHA256:...}, as ssh-keygen -lf prints it
 * @param trust whether Hearth trusts the key
 * @param pinned the fingerprints confirmed for this machine so far; empty for a new machine
 */
public record SshHostKey(String type, String base64, String fingerprint, Trust trust, List<String> pinned) {
    public SshHostKey {
        pinned = List.copyOf(pinned);
    }

    public enum Trust {
        /** The machine is new. The user must compare the fingerprint and pin the key. */
        UNKNOWN,
        PINNED,
        /** A different key is pinned. Nothing proceeds until the user confirms that the machine was replaced. */
        CHANGED
    }
}

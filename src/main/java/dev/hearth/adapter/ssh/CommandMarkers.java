// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * The markers in the output of one command. They contain a random nonce, so no other output contains them by chance.
 */
record CommandMarkers(String nonce) {
    /** Printed once the login shell has run its start-up files, when /bin/sh is about to read the script. */
    static final String READY = "<hearth-ready>";

    private static final SecureRandom RANDOM = new SecureRandom();

    static CommandMarkers generate() {
        byte[] bytes = new byte[12];
        RANDOM.nextBytes(bytes);
        return new CommandMarkers(HexFormat.of().formatHex(bytes));
    }

    /** Returns the password prompt that sudo is told to print. */
    String prompt() {
        return "<hearth-sudo-" + nonce + ">";
    }

    /** Returns the marker that precedes the command's stdout, stderr and exit code, and follows the last of them. */
    String boundary() {
        return "<hearth-" + nonce + ">";
    }
}

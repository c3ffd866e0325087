// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * Two random markers, generated for each command so that no other output can contain them by chance.
 *
 * @param started printed on stdout and stderr just before the command itself starts
 * @param prompt the password prompt that sudo is told to print
 */
record CommandMarkers(String started, String prompt) {
    private static final SecureRandom RANDOM = new SecureRandom();

    static CommandMarkers generate() {
        byte[] bytes = new byte[12];
        RANDOM.nextBytes(bytes);
        String nonce = HexFormat.of().formatHex(bytes);
        return new CommandMarkers("<hearth-started-" + nonce + ">", "<hearth-sudo-" + nonce + ">");
    }
}

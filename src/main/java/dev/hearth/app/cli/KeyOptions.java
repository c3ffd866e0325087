// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app.cli;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/**
 * Host keys that are trusted without a question. Another key than before is trusted only when it is named: nobody has
 * compared "whatever comes".
 */
final class KeyOptions {
    @Option(
            names = "--accept-new-host-keys",
            description = "trust the key of a host that was never seen, as ssh's StrictHostKeyChecking=accept-new")
    boolean acceptNew;

    @Option(
            names = "--host-key",
            paramLabel = "MACHINE=SHA256:...",
            description =
                    "trust this key of this node or host, and no other; also where another one was trusted, because the machine was replaced or installed anew")
    Map<String, String> given = new TreeMap<>();

    static KeyOptions acceptingNew() {
        KeyOptions options = new KeyOptions();
        options.acceptNew = true;
        return options;
    }

    /**
     * The fingerprint that was given for a machine.
     *
     * @param node its name in the plan; empty for what is no node
     */
    Optional<String> of(String node, String host) {
        return Optional.ofNullable(given.getOrDefault(node, given.get(host)));
    }
}

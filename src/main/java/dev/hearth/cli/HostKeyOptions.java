// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/**
 * Options that trust host keys without a prompt. A changed key is trusted only if its fingerprint is given, because an
 * arbitrary key has not been verified.
 */
final class HostKeyOptions {
    @Option(
            names = "--accept-new-host-keys",
            description = "trust the key of a host that was never seen, as ssh's StrictHostKeyChecking=accept-new")
    boolean acceptNew;

    @Option(
            names = "--host-key",
            paramLabel = "MACHINE=SHA256:...",
            description =
                    "trust this key of this node or host, and no other; also where another one was trusted, because the machine was replaced or installed anew")
    Map<String, String> fingerprints = new TreeMap<>();

    static HostKeyOptions acceptingNew() {
        HostKeyOptions options = new HostKeyOptions();
        options.acceptNew = true;
        return options;
    }

    /**
     * Returns the fingerprint that was given for a host.
     *
     * @param node the node's name in the plan, or empty if the host is not a node
     */
    Optional<String> findFingerprint(String node, String host) {
        return Optional.ofNullable(fingerprints.getOrDefault(node, fingerprints.get(host)));
    }
}

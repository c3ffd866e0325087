// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/**
 * Options that trust host keys without a prompt. A changed key is trusted only if its fingerprint is given, because
 * otherwise any key that the host presents would be accepted unverified.
 */
final class HostKeyOptions {
    @Option(
            names = "--accept-new-host-keys",
            description = "Trust the SSH host keys of unknown hosts, like StrictHostKeyChecking=accept-new in OpenSSH.")
    boolean acceptNew;

    @Option(
            names = "--host-key",
            paramLabel = "HOST=SHA256:...",
            description =
                    "Trust only this SSH host key for a node or host. Replaces a pinned key, for example after the machine was reinstalled.")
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

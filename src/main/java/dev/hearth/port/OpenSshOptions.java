// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The settings from the user's OpenSSH configuration that Hearth applies to a login.
 *
 * @param hostName the name or IP address to connect to, which differs from the login's host if that is an alias
 * @param hostKeyAlias the name under which the host key is pinned, if it differs from what ssh would look up
 * @param certificates the certificate files to offer; empty if ssh finds them without configuration
 * @param agentSocket the configured IdentityAgent
 */
public record OpenSshOptions(
        String hostName, Optional<String> hostKeyAlias, List<Path> certificates, Optional<Path> agentSocket) {
    public OpenSshOptions {
        certificates = List.copyOf(certificates);
    }
}

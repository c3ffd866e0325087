// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.ssh;

/**
 * The SSH connection settings of a machine. Unspecified values are empty.
 *
 * @param alias the user's name for the machine; empty if it has only an address
 * @param host host name or IP address
 * @param key path of the private key, as written
 * @param jump the jump host as {@code [user@]host[:port]}
 * @param usesProxyCommand whether it is reached through a ProxyCommand, which Hearth does not run
 */
public record SshHost(
        String alias, String host, String user, String port, String key, String jump, boolean usesProxyCommand) {
    /** Returns the usual notation, such as {@code ann@192.168.1.11:2222}. */
    public String destination() {
        return (user.isEmpty() ? "" : user + "@") + host + (port.isEmpty() ? "" : ":" + port);
    }
}

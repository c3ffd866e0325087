// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.network;

import dev.hearth.domain.network.DhcpLease;
import dev.hearth.domain.network.Ipv4;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses the DHCP lease information that an unprivileged user can read: the files of systemd-networkd and dhclient and
 * the output of {@code nmcli} on Linux, {@code ipconfig getpacket} on macOS, and {@link #WINDOWS_SCRIPT} on Windows.
 * Each lists an IP address and, nearby, the server that leased it.
 */
final class DhcpLeaseParser {
    /** Prints each address and its DHCP server on lines of their own, regardless of the system's language. */
    static final String WINDOWS_SCRIPT =
            "Get-CimInstance Win32_NetworkAdapterConfiguration -Filter 'DHCPEnabled=True AND IPEnabled=True' | ForEach-Object { 'ADDRESS=' + $_.IPAddress[0]; 'SERVER_ADDRESS=' + $_.DHCPServer }";

    private static final Map<String, Boolean> IS_SERVER_KEY = Map.of(
            "ADDRESS=", false,
            "SERVER_ADDRESS=", true,
            "fixed-address ", false,
            "option dhcp-server-identifier ", true,
            "ip_address = ", false,
            "dhcp_server_identifier = ", true,
            "yiaddr = ", false,
            "server_identifier (ip): ", true);
    private static final Pattern LEASE_FIELD = Pattern.compile("^(?:\\s*|DHCP4\\.OPTION\\[\\d+]:)("
            + String.join(
                    "|", IS_SERVER_KEY.keySet().stream().map(Pattern::quote).toList()) + ")([0-9.]+);?\\s*$");
    /** Matches the line that separates a lease from the next lease or interface. */
    private static final Pattern LEASE_END = Pattern.compile("^(?:}|)\\s*$");

    private DhcpLeaseParser() {}

    static List<DhcpLease> parse(String text) {
        List<DhcpLease> leases = new ArrayList<>();
        Optional<Ipv4> address = Optional.empty();
        Optional<Ipv4> server = Optional.empty();
        for (String line : Stream.concat(text.lines(), Stream.of("")).toList()) {
            Matcher field = LEASE_FIELD.matcher(line);
            boolean isField = field.matches();
            boolean isServerField = isField && Boolean.TRUE.equals(IS_SERVER_KEY.get(field.group(1)));
            // A new IP address also ends the current lease entry, because the Windows output has no separator lines.
            if (address.isPresent() && (LEASE_END.matcher(line).matches() || (isField && !isServerField))) {
                leases.add(new DhcpLease(address.get(), server));
                address = Optional.empty();
                server = Optional.empty();
            } else if (LEASE_END.matcher(line).matches()) {
                server = Optional.empty();
            }
            if (isServerField) {
                server = Ipv4.parse(field.group(2));
            } else if (isField) {
                address = Ipv4.parse(field.group(2));
            }
        }
        return List.copyOf(leases);
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.network;

import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.net.Lease;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What systems tell any user of the addresses that they have by DHCP: systemd-networkd's and dhclient's files and
 * {@code nmcli} on Linux, {@code ipconfig getpacket} on macOS, and what {@link #WINDOWS} prints. Each names an address,
 * and near it who gave it.
 */
final class Leases {
    /** An address and its server in a line, whatever the language of the system is. */
    static final String WINDOWS =
            "Get-CimInstance Win32_NetworkAdapterConfiguration -Filter 'DHCPEnabled=True AND IPEnabled=True' | ForEach-Object { 'ADDRESS=' + $_.IPAddress[0]; 'SERVER_ADDRESS=' + $_.DHCPServer }";

    private static final Map<String, Boolean> SERVER = Map.of(
            "ADDRESS=",
            false,
            "SERVER_ADDRESS=",
            true,
            "fixed-address ",
            false,
            "option dhcp-server-identifier ",
            true,
            "ip_address = ",
            false,
            "dhcp_server_identifier = ",
            true,
            "yiaddr = ",
            false,
            "server_identifier (ip): ",
            true);
    private static final Pattern SAID = Pattern.compile("^(?:\\s*|DHCP4\\.OPTION\\[\\d+]:)("
            + String.join("|", SERVER.keySet().stream().map(Pattern::quote).toList()) + ")([0-9.]+);?\\s*$");
    /** What ends a lease: another one, or another card. */
    private static final Pattern END = Pattern.compile("^(?:}|)\\s*$");

    private Leases() {}

    static List<Lease> of(String text) {
        List<Lease> found = new ArrayList<>();
        Optional<Ipv4> address = Optional.empty();
        Optional<Ipv4> server = Optional.empty();
        for (String line : Stream.concat(text.lines(), Stream.of("")).toList()) {
            Matcher said = SAID.matcher(line);
            boolean known = said.matches();
            boolean ofServer = known && Boolean.TRUE.equals(SERVER.get(said.group(1)));
            // The next card's address: Windows has no line between them.
            if (address.isPresent() && (END.matcher(line).matches() || (known && !ofServer))) {
                found.add(new Lease(address.get(), server));
                address = Optional.empty();
                server = Optional.empty();
            } else if (END.matcher(line).matches()) {
                server = Optional.empty();
            }
            if (ofServer) {
                server = Ipv4.parse(said.group(2));
            } else if (known) {
                address = Ipv4.parse(said.group(2));
            }
        }
        return List.copyOf(found);
    }
}

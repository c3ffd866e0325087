// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.network.DhcpLease;
import dev.hearth.domain.network.Ipv4;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("platform")
class DhcpLeaseParserIT {
    private static final List<DhcpLease> SINGLE_LEASE = List.of(lease("192.168.1.50", "192.168.1.1"));

    @Test
    void parsesLeaseFormatOfEachDhcpClient() {
        assertEquals(
                SINGLE_LEASE,
                DhcpLeaseParser.parse(
                        "# This is private data. Do not parse.\nADDRESS=192.168.1.50\nNETMASK=255.255.255.0\nROUTER=192.168.1.254\nSERVER_ADDRESS=192.168.1.1\nLIFETIME=3600\n"));
        assertEquals(
                List.of(lease("192.168.1.49", "192.168.1.2"), SINGLE_LEASE.getFirst()), DhcpLeaseParser.parse("""
                lease {
                  interface "eth0";
                  fixed-address 192.168.1.49;
                  option dhcp-server-identifier 192.168.1.2;
                }
                lease {
                  interface "eth0";
                  fixed-address 192.168.1.50;
                  option routers 192.168.1.254;
                  option dhcp-server-identifier 192.168.1.1;
                  expire 2 2026/11/24 10:00:00;
                }
                """));
        assertEquals(List.of(SINGLE_LEASE.getFirst(), lease("10.0.0.7", "")), DhcpLeaseParser.parse("""
                DHCP4.OPTION[1]:dhcp_lease_time = 86400
                DHCP4.OPTION[2]:dhcp_server_identifier = 192.168.1.1
                DHCP4.OPTION[3]:ip_address = 192.168.1.50
                DHCP4.OPTION[4]:requested_routers = 1

                DHCP4.OPTION[1]:ip_address = 10.0.0.7

                """));
        assertEquals(
                SINGLE_LEASE,
                DhcpLeaseParser.parse(
                        "op = BOOTREPLY\nciaddr = 0.0.0.0\nyiaddr = 192.168.1.50\nsiaddr = 192.168.1.9\noptions:\nserver_identifier (ip): 192.168.1.1\nrouter (ip_mult): {192.168.1.254}\n"));
        assertEquals(
                List.of(SINGLE_LEASE.getFirst(), lease("10.0.0.7", "10.0.0.1")),
                DhcpLeaseParser.parse(
                        "ADDRESS=192.168.1.50\r\nSERVER_ADDRESS=192.168.1.1\r\nADDRESS=10.0.0.7\r\nSERVER_ADDRESS=10.0.0.1\r\n"));
        assertEquals(List.of(), DhcpLeaseParser.parse("Error: NetworkManager is not running.\nADDRESS=300.1.1.1\n"));
    }

    private static DhcpLease lease(String address, String server) {
        return new DhcpLease(Ipv4.of(address), Ipv4.parse(server).or(Optional::empty));
    }
}

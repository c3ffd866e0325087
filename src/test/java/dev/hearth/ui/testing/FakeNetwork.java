// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.domain.network.Cidr;
import dev.hearth.domain.network.DhcpLease;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.port.LocalNetwork;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A network with the workstation at 192.168.1.150 and the gateway 192.168.1.1. No address responds. */
public final class FakeNetwork implements LocalNetwork {
    public List<LocalInterface> interfaces = List.of(
            new LocalInterface("eth0", Ipv4.of("192.168.1.150"), Cidr.of("192.168.1.0/24"), Ipv4.of("192.168.1.1")));

    public final Map<String, Ipv4> names = new HashMap<>();

    @Override
    public List<LocalInterface> interfaces() {
        return interfaces;
    }

    @Override
    public TcpProbeResult probeTcp(Ipv4 address, int port, Duration timeout) {
        return new TcpProbeResult(TcpProbeResult.State.SILENT, null);
    }

    @Override
    public Optional<ApiPingResult> pingApi(Ipv4 address, Duration timeout) {
        return Optional.empty();
    }

    @Override
    public Optional<HttpResult> httpGet(HttpTarget page, Duration timeout) {
        return Optional.empty();
    }

    @Override
    public List<DhcpLease> dhcpLeases() {
        return List.of();
    }

    @Override
    public List<Neighbor> neighbors() {
        return List.of();
    }

    @Override
    public Optional<String> reverseLookup(Ipv4 address, Duration timeout) {
        return Optional.empty();
    }

    @Override
    public Optional<Ipv4> resolve(String host) {
        return Ipv4.parse(host).or(() -> Optional.ofNullable(names.get(host)));
    }
}

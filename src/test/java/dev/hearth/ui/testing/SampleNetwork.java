// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.domain.network.Cidr;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.port.LocalNetwork;
import dev.hearth.simulator.fixture.ForwardingLocalNetwork;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The simulator's network, with the workstation on the LAN of {@link UiSamples}, where no address responds. */
public final class SampleNetwork extends ForwardingLocalNetwork {
    public List<LocalInterface> interfaces = List.of(
            new LocalInterface("eth0", Ipv4.of("192.168.1.150"), Cidr.of("192.168.1.0/24"), Ipv4.of("192.168.1.1")));
    /** Additional DNS records. */
    public final Map<String, Ipv4> names = new HashMap<>();

    SampleNetwork(LocalNetwork delegate) {
        super(delegate);
    }

    @Override
    public List<LocalInterface> interfaces() {
        return interfaces;
    }

    @Override
    public Optional<Ipv4> resolve(String host) throws InterruptedException {
        return names.containsKey(host) ? Optional.of(names.get(host)) : super.resolve(host);
    }
}

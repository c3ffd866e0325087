// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application;

import dev.hearth.domain.cluster.TimeoutScale;
import dev.hearth.domain.network.DhcpLease;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.LocalNetwork;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Applies a plan's timeout scale to every probe of its cluster, so that no caller has to. */
record ScaledLocalNetwork(LocalNetwork network, TimeoutScale scale) implements LocalNetwork {
    @Override
    public TcpProbeResult probeTcp(Ipv4 address, int port, Duration timeout) throws InterruptedException {
        return network.probeTcp(address, port, scale.apply(timeout));
    }

    @Override
    public Optional<ApiPingResult> pingApi(Ipv4 address, Duration timeout)
            throws ProblemException, InterruptedException {
        return network.pingApi(address, scale.apply(timeout));
    }

    @Override
    public Optional<HttpResult> httpGet(HttpTarget target, Duration timeout) throws InterruptedException {
        return network.httpGet(target, scale.apply(timeout));
    }

    @Override
    public Optional<String> reverseLookup(Ipv4 address, Duration timeout) throws InterruptedException {
        return network.reverseLookup(address, scale.apply(timeout));
    }

    @Override
    public List<LocalInterface> interfaces() {
        return network.interfaces();
    }

    @Override
    public Optional<Ipv4> resolve(String host) throws InterruptedException {
        return network.resolve(host);
    }

    @Override
    public List<Neighbor> neighbors() {
        return network.neighbors();
    }

    @Override
    public Duration neighborExpiry() {
        return network.neighborExpiry();
    }

    @Override
    public List<DhcpLease> dhcpLeases() {
        return network.dhcpLeases();
    }
}

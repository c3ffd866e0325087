// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator.model;

import dev.hearth.domain.network.Cidr;
import dev.hearth.domain.network.DhcpLease;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.LocalNetwork;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** The simulated LAN, 192.168.5.0/24, as seen from a workstation at 192.168.5.2. */
public record SimulatedNetwork(SimulatedWorld world) implements LocalNetwork {
    private static final Duration ROUND_TRIP = Duration.ofMillis(2);
    private static final Cidr LAN = Cidr.of("192.168.5.0/24");

    @Override
    public List<LocalInterface> interfaces() {
        return List.of(new LocalInterface("eth0", SimulatedWorld.WORKSTATION, LAN, SimulatedWorld.GATEWAY));
    }

    @Override
    public TcpProbeResult probeTcp(Ipv4 address, int port, Duration timeout) throws InterruptedException {
        TcpProbeResult.State state = world.withLock(now -> {
            boolean open = switch (port) {
                case 22 ->
                    world.findNode(address).filter(node -> node.isUp(now)).isPresent();
                case 80, 443 -> SimulatedTraefik.isReachableAt(address, world.cluster(), now);
                case 6443 ->
                    world.cluster().findApiServer(address, now).isPresent() || world.hasConflictingDevice(address);
                default -> false;
            };
            return open
                    ? TcpProbeResult.State.OPEN
                    : world.resolveMac(address, now).isPresent()
                            ? TcpProbeResult.State.REFUSED
                            : TcpProbeResult.State.NO_RESPONSE;
        });
        world.sleep(state == TcpProbeResult.State.NO_RESPONSE ? timeout : ROUND_TRIP);
        return new TcpProbeResult(state, state == TcpProbeResult.State.NO_RESPONSE ? null : ROUND_TRIP);
    }

    @Override
    public Optional<ApiPingResult> pingApi(Ipv4 address, Duration timeout)
            throws ProblemException, InterruptedException {
        Optional<ApiPingResult> response = world.withLock(now -> world.cluster()
                .findApiServer(address, now)
                .map(node -> new ApiPingResult(
                        true, world.cluster().sans(), world.cluster().caHash())));
        boolean refused = response.isEmpty()
                && world.<Boolean, RuntimeException>withLock(
                        now -> world.resolveMac(address, now).isPresent());
        world.sleep(response.isPresent() || refused ? ROUND_TRIP : timeout);
        if (world.<Boolean, RuntimeException>withLock(now -> world.hasConflictingDevice(address))) {
            throw Problem.blocking(ProblemCode.API_NOT_KUBERNETES)
                    .withArg("address", address)
                    .withArg("found", "HTTP 200 text/html")
                    .asException();
        }
        return response;
    }

    @Override
    public Optional<HttpResult> httpGet(HttpTarget page, Duration timeout) throws InterruptedException {
        Optional<HttpResult> response = world.withLock(now -> SimulatedTraefik.respond(page, world.cluster(), now));
        world.sleep(response.isPresent() ? ROUND_TRIP : timeout);
        return response;
    }

    @Override
    public List<DhcpLease> dhcpLeases() {
        return List.of();
    }

    @Override
    public List<Neighbor> neighbors() {
        return world.withLock(now -> LongStream.rangeClosed(
                        LAN.hosts().first().bits(), LAN.hosts().last().bits())
                .mapToObj(Ipv4::new)
                .flatMap(address -> world.resolveMac(address, now).map(mac -> new Neighbor(address, mac)).stream())
                .toList());
    }

    @Override
    public Optional<String> reverseLookup(Ipv4 address, Duration timeout) {
        return address.equals(SimulatedWorld.GATEWAY)
                ? Optional.of("router.home.arpa")
                : world.findNode(address).map(node -> node.name() + ".home.arpa");
    }

    @Override
    public Optional<Ipv4> resolve(String host) {
        return Ipv4.parse(host).or(() -> world.findNode(host).map(SimulatedNode::address));
    }
}

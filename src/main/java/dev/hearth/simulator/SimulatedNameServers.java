// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator;

import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.port.DnsLookup;
import dev.hearth.port.DnsLookup.NameServer;
import dev.hearth.simulator.data.SimulatedDnsRecords;
import dev.hearth.simulator.fault.SimulatedFault;
import dev.hearth.simulator.model.SimulatedWorld;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The simulated public DNS servers and the local resolver, which may have a split-horizon view. */
final class SimulatedNameServers implements DnsLookup {
    private static final Duration ROUND_TRIP = Duration.ofMillis(20);
    private final SimulatedWorld world;
    private final boolean overHttps;

    SimulatedNameServers(SimulatedWorld world) {
        this(world, false);
    }

    private SimulatedNameServers(SimulatedWorld world, boolean overHttps) {
        this.world = world;
        this.overHttps = overHttps;
    }

    @Override
    public List<NameServer> findAuthoritativeServers(String zone) throws ProblemException, InterruptedException {
        reachPublicDns();
        if (SimulatedDnsRecords.ZONES.stream()
                .noneMatch(candidate -> candidate.name().equals(zone))) {
            String parentZone = world.dns()
                    .findZone(zone)
                    .map(candidate -> candidate.name())
                    .orElse("example");
            throw Problem.blocking(ProblemCode.DNS_NOT_DELEGATED, Map.of("zone", zone, "found", parentZone))
                    .asException();
        }
        return List.of(SimulatedDnsRecords.PRIMARY_SERVER, SimulatedDnsRecords.SECONDARY_SERVER);
    }

    @Override
    public List<String> queryTxt(NameServer server, String name) throws ProblemException, InterruptedException {
        reachPublicDns();
        return world.withLock(now -> world.dns().txtValues(server, name, world.exactTime()));
    }

    @Override
    public List<String> resolveTxt(String name) throws InterruptedException {
        world.sleep(ROUND_TRIP);
        return world.withLock(now -> world.hasFault(SimulatedFault.SPLIT_HORIZON)
                ? List.of()
                : world.dns().txtValues(SimulatedDnsRecords.PRIMARY_SERVER, name, world.exactTime()));
    }

    @Override
    public boolean isPublicResolverReachable(String zone) throws InterruptedException {
        world.sleep(ROUND_TRIP);
        return !isBlocked();
    }

    @Override
    public List<String> findCaaRecords(String name) throws ProblemException, InterruptedException {
        reachPublicDns();
        return List.of();
    }

    @Override
    public Optional<String> findCname(String name) throws ProblemException, InterruptedException {
        reachPublicDns();
        return SimulatedDnsRecords.cname(name);
    }

    @Override
    public List<Ipv4> queryAddresses(NameServer server, String name) throws ProblemException, InterruptedException {
        reachPublicDns();
        return world.withLock(now -> world.dns().addresses(server, name, world.exactTime()));
    }

    @Override
    public List<Ipv4> resolveAddresses(String name) throws InterruptedException {
        world.sleep(ROUND_TRIP);
        return world.withLock(now ->
                world.hasFault(SimulatedFault.SPLIT_HORIZON) || world.hasFault(SimulatedFault.DNS_REBIND_PROTECTION)
                        ? List.of()
                        : world.dns().addresses(SimulatedDnsRecords.PRIMARY_SERVER, name, world.exactTime()));
    }

    @Override
    public DnsLookup overHttps() {
        return new SimulatedNameServers(world, true);
    }

    private boolean isBlocked() {
        return !overHttps && world.withLock(now -> world.hasFault(SimulatedFault.DNS_PORT_BLOCKED));
    }

    private void reachPublicDns() throws ProblemException, InterruptedException {
        world.sleep(ROUND_TRIP);
        if (isBlocked()) {
            throw Problem.blocking(ProblemCode.DNS_UNREACHABLE)
                    .withArg("server", SimulatedDnsRecords.PRIMARY_SERVER.name())
                    .withDetail("DNS query timed out")
                    .withRetry(RetryHint.SOON)
                    .asException();
        }
    }
}

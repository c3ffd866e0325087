// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.DnsLookup;
import dev.hearth.simulator.data.SimulatedDnsRecords;
import dev.hearth.simulator.fault.SimulatedFault;
import dev.hearth.simulator.model.SimulatedWorld;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The simulated public DNS servers and the local resolver, which may have a split-horizon view. */
final class SimulatedNameServers implements DnsLookup {
    private static final Duration ROUND_TRIP = Duration.ofMillis(20);
    private final SimulatedWorld world;

    SimulatedNameServers(SimulatedWorld world) {
        this.world = world;
    }

    @Override
    public List<NameServer> findAuthoritativeServers(String zone) throws ProblemException, InterruptedException {
        world.sleep(ROUND_TRIP);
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
    public List<String> queryTxt(NameServer server, String name) throws InterruptedException {
        world.sleep(ROUND_TRIP);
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
        return true;
    }

    @Override
    public List<String> findCaaRecords(String name) throws InterruptedException {
        world.sleep(ROUND_TRIP);
        return List.of();
    }
}

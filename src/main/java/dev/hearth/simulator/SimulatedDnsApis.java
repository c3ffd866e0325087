// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator;

import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.platform.DnsProvider;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.DnsApi;
import dev.hearth.port.DnsApi.DnsZone;
import dev.hearth.port.DnsApiFactory;
import dev.hearth.simulator.data.SimulatedDnsRecords;
import dev.hearth.simulator.fault.SimulatedFault;
import dev.hearth.simulator.model.SimulatedWorld;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The simulated DNS provider. It accepts any credential except {@link SimulatedHomelab#UNKNOWN_DNS_CREDENTIAL}. */
final class SimulatedDnsApis implements DnsApiFactory {
    private static final Duration ROUND_TRIP = Duration.ofMillis(120);
    private final SimulatedWorld world;

    SimulatedDnsApis(SimulatedWorld world) {
        this.world = world;
    }

    @Override
    public DnsApi open(DnsProvider provider, Secret credential) {
        return new Account(provider.title(), credential);
    }

    private final class Account implements DnsApi {
        private final String provider;
        private final Secret credential;

        Account(String provider, Secret credential) {
            this.provider = provider;
            this.credential = credential;
        }

        @Override
        public DnsZone findZone(String name) throws ProblemException, InterruptedException {
            return call(
                    name,
                    false,
                    () -> world.dns()
                            .findZone(name)
                            .orElseThrow(() -> problem(ProblemCode.DNS_ZONE_MISSING)
                                    .withArg("domain", name)
                                    .withArg(
                                            "zones",
                                            SimulatedDnsRecords.ZONES.stream()
                                                    .map(DnsZone::name)
                                                    .collect(Collectors.joining(", ")))
                                    .asException()));
        }

        @Override
        public List<String> listTxtRecords(DnsZone zone, String name) throws ProblemException, InterruptedException {
            return call(name, false, () -> world.dns().txtValues(name, world.exactTime()));
        }

        @Override
        public void addTxtRecord(DnsZone zone, String name, String value)
                throws ProblemException, InterruptedException {
            call(name, true, () -> {
                world.dns().add(name, value, world.exactTime());
                return value;
            });
        }

        @Override
        public void removeTxtRecord(DnsZone zone, String name, String value)
                throws ProblemException, InterruptedException {
            call(name, true, () -> {
                world.dns().remove(name, value, world.exactTime());
                return value;
            });
        }

        @Override
        public List<String> listAddressRecords(DnsZone zone, String name)
                throws ProblemException, InterruptedException {
            return call(
                    name,
                    false,
                    () -> world.dns().address(name).stream()
                            .map(address -> "A " + address)
                            .toList());
        }

        @Override
        public void createAddressRecord(DnsZone zone, String name, Ipv4 address)
                throws ProblemException, InterruptedException {
            call(name, true, () -> {
                if (world.hasFault(SimulatedFault.DNS_KEY_TXT_ONLY)) {
                    throw problem(ProblemCode.DNS_CREDENTIAL_FORBIDDEN)
                            .withArg("permission", "DNS:Edit (" + name + ")")
                            .asException();
                }
                world.dns().addAddress(name, address, world.exactTime());
                return address;
            });
        }

        @Override
        public void close() {}

        private <T> T call(String name, boolean modifies, Request<T> request)
                throws ProblemException, InterruptedException {
            world.sleep(ROUND_TRIP);
            return world.withLock(now -> {
                if (credential.equals(SimulatedHomelab.UNKNOWN_DNS_CREDENTIAL)) {
                    throw problem(ProblemCode.DNS_CREDENTIAL_UNKNOWN)
                            .withArg("credential", provider)
                            .asException();
                }
                if (modifies && world.hasFault(SimulatedFault.DNS_KEY_READ_ONLY)) {
                    throw problem(ProblemCode.DNS_CREDENTIAL_FORBIDDEN)
                            .withArg("permission", "DNS:Edit (" + name + ")")
                            .asException();
                }
                return request.execute();
            });
        }

        private Problem problem(ProblemCode code) {
            return Problem.blocking(code, Map.of("provider", provider, "page", "https://provider.example/keys"));
        }
    }

    @FunctionalInterface
    private interface Request<T> {
        T execute() throws ProblemException;
    }
}

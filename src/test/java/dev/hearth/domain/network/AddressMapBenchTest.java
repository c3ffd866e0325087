// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.network;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Prints the cost of building the map of a /16, compared with filling an array of the same size. It reports wall time
 * and CPU time, which other processes do not affect.
 */
@Tag("bench")
class AddressMapBenchTest {
    private static final int ROUNDS = 300;

    @ParameterizedTest
    @ValueSource(ints = {3, 250, 5_000})
    @SuppressWarnings("SystemOut")
    void measuresTimeToBuildMapOfSlash16Subnet(int nodes) {
        AddressClaims claims = claims(nodes);
        Timings map = measure(() -> {
            AddressMap built = AddressMap.of(claims);
            return built.segments().size();
        });
        Timings fill = measure(() -> {
            int[] cells = new int[1 << 16];
            Arrays.fill(cells, nodes);
            return cells[nodes];
        });
        System.out.printf(
                Locale.ROOT,
                "map of a /16, %d nodes, with conflicts and runs: clock %s, processor %s; filling an array: processor %s; ratio %.1f%n",
                nodes,
                format(map.wallTime),
                format(map.cpuTime),
                format(fill.cpuTime),
                map.cpuTime[ROUNDS / 2] / fill.cpuTime[ROUNDS / 2]);
    }

    private static String format(double[] milliseconds) {
        return String.format(
                Locale.ROOT, "median %.3f ms, p95 %.3f ms", milliseconds[ROUNDS / 2], milliseconds[ROUNDS * 95 / 100]);
    }

    private static Timings measure(IntSupplier work) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        Timings timings = new Timings(new double[ROUNDS], new double[ROUNDS]);
        long sum = 0;
        for (int round = -ROUNDS; round < ROUNDS; round++) {
            long start = System.nanoTime();
            long cpuStart = threads.getCurrentThreadCpuTime();
            sum += work.getAsInt();
            if (round >= 0) {
                timings.cpuTime[round] = (threads.getCurrentThreadCpuTime() - cpuStart) / 1e6;
                timings.wallTime[round] = (System.nanoTime() - start) / 1e6;
            }
        }
        if (sum == 0) {
            throw new AssertionError("the JIT compiler optimized the measured code away");
        }
        Arrays.sort(timings.wallTime);
        Arrays.sort(timings.cpuTime);
        return timings;
    }

    @SuppressWarnings("ArrayRecordComponent")
    private record Timings(double[] wallTime, double[] cpuTime) {}

    private static AddressClaims claims(int nodes) {
        Random random = new Random(5);
        Cidr subnet = Cidr.of("192.168.0.0/16");
        List<AddressClaim> list = new ArrayList<>(List.of(
                AddressClaim.of(AddressOwner.GATEWAY, Ipv4.of("192.168.0.1")),
                new AddressClaim(AddressOwner.DHCP, AddressRange.of("192.168.1.0-192.168.99.255")),
                AddressClaim.of(AddressOwner.VIP, Ipv4.of("192.168.255.200")),
                new AddressClaim(AddressOwner.POOL, AddressRange.of("192.168.255.201-192.168.255.220")),
                AddressClaim.of(AddressOwner.TRAEFIK, Ipv4.of("192.168.255.201"))));
        for (int i = 0; i < nodes; i++) {
            list.add(AddressClaim.of(AddressOwner.node("node" + i), RandomLans.address(random, subnet.hosts())));
        }
        return new AddressClaims(subnet, list);
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.subnetmap;

import dev.hearth.domain.network.AddressClaim;
import dev.hearth.domain.network.AddressClaims;
import dev.hearth.domain.network.AddressOwner;
import dev.hearth.domain.network.AddressRange;
import dev.hearth.domain.network.Cidr;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.Screenshots;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.IntConsumer;
import javafx.scene.image.PixelBuffer;
import javafx.scene.image.PixelFormat;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Prints the FX thread time needed to repaint a /16 during a drag, compared with filling the same pixels once. */
@Tag("bench")
@ExtendWith(HeadlessToolkit.class)
class SubnetMapPaintBenchTest {
    private static final int ROUNDS = 100;

    @Test
    @SuppressWarnings("SystemOut")
    void measuresRepaintOfSlash16() {
        for (int nodes : new int[] {3, 250}) {
            SubnetMap map = new SubnetMap(new StubSubnetMapLabels());
            Stage stage = Fx.get(
                    () -> Screenshots.show(Theme.LIGHT, new StackPane(map), Screenshots.WIDTH, Screenshots.HEIGHT));
            Screenshots.settle(stage);
            double[] redraw = measure(round -> map.show(Optional.of(claims(nodes, round)), Set.of(), Set.of()));
            double[] repaint = measure(round -> map.zoom(false));
            int[] pixels = new int[Screenshots.WIDTH * Screenshots.HEIGHT];
            PixelBuffer<IntBuffer> buffer = new PixelBuffer<>(
                    Screenshots.WIDTH, Screenshots.HEIGHT, IntBuffer.wrap(pixels), PixelFormat.getIntArgbPreInstance());
            double[] fill = measure(round -> {
                Arrays.fill(pixels, round);
                buffer.updateBuffer(all -> null);
            });
            Fx.run(stage::close);
            System.out.printf(
                    Locale.ROOT,
                    "a /16 with %d nodes on %d x %d pixels, window's thread: dragged %s, painted again %s; one plain fill %s; ratio %.1f%n",
                    nodes,
                    Screenshots.WIDTH,
                    Screenshots.HEIGHT,
                    format(redraw),
                    format(repaint),
                    format(fill),
                    redraw[ROUNDS / 2] / fill[ROUNDS / 2]);
        }
    }

    private static String format(double[] milliseconds) {
        return String.format(
                Locale.ROOT, "median %.2f ms, p95 %.2f ms", milliseconds[ROUNDS / 2], milliseconds[ROUNDS * 95 / 100]);
    }

    /**
     * Runs each round as a separate FX task, as in the application. Measures thread CPU time, so that other load does
     * not count.
     */
    private static double[] measure(IntConsumer work) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        double[] times = new double[ROUNDS];
        for (int round = -ROUNDS; round < ROUNDS; round++) {
            int currentRound = round;
            double time = Fx.get(() -> {
                long start = threads.getCurrentThreadCpuTime();
                work.accept(currentRound);
                return (threads.getCurrentThreadCpuTime() - start) / 1e6;
            });
            if (round >= 0) {
                times[round] = time;
            }
        }
        Arrays.sort(times);
        return times;
    }

    private static AddressClaims claims(int nodes, int round) {
        Random random = new Random(5);
        Ipv4 vip = Ipv4.of("192.168.200.10").plus(Math.floorMod(round, 1000));
        List<AddressClaim> list = new ArrayList<>(List.of(
                AddressClaim.of(AddressOwner.GATEWAY, Ipv4.of("192.168.0.1")),
                new AddressClaim(AddressOwner.DHCP, AddressRange.of("192.168.1.0-192.168.99.255")),
                AddressClaim.of(AddressOwner.VIP, vip),
                new AddressClaim(AddressOwner.POOL, new AddressRange(vip.plus(5), vip.plus(25)))));
        for (int i = 0; i < nodes; i++) {
            list.add(AddressClaim.of(
                    AddressOwner.node("node" + i), Ipv4.of("192.168.0.10").plus(random.nextInt(65_000))));
        }
        return new AddressClaims(Cidr.of("192.168.0.0/16"), list);
    }
}

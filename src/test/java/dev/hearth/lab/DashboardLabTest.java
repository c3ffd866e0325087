// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearth.lab.ComponentFaults.Fault;
import dev.hearth.ui.testing.HeadlessToolkit;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the dashboard reports a fault in each component. Saves screenshots to {@code target/lab}. */
@Tag("desk")
@Tag("window-suite")
@ExtendWith({HeadlessToolkit.class, SaveNodeLogs.class})
class DashboardLabTest {
    /** How long the other cards are watched after a fault is shown, which covers several health checks. */
    private static final Duration OBSERVATION = Duration.ofSeconds(15);

    private static HearthCli hearth;

    @BeforeAll
    static void openCluster() throws IOException {
        hearth = SharedCluster.PLATFORM.open();
    }

    /** CoreDNS and k3s come last, because their faults have the most consequences for other components. */
    @ParameterizedTest
    @ValueSource(
            strings = {"kube-vip", "sealed-secrets", "cert-manager", "metallb", "traefik", "argo-cd", "coredns", "k3s"})
    void showsFaultOnItsCardOnly(String name) {
        assertEquals(List.of("node1", "node2", "node3"), hearth.kubectl().nodeNames());
        ComponentFaults faults = new ComponentFaults(hearth.kubectl());
        Runnable resumeSelfHealing = faults.pauseSelfHealing();
        try (LabWindow window = new LabWindow(hearth.directory())) {
            window.openDashboard("home");
            awaitAllHealthy(window);
            Fault fault = faults.create(name);
            Map<String, String> untrue;
            try {
                fault.inject().run();
                untrue = observe(window, faults, fault, name);
            } finally {
                fault.restore().run();
            }
            Lab.report(name + ": seven Healthy cards after the restore", awaitAllHealthy(window));
            assertEquals(Map.of(), untrue, "cards that were not Healthy although their component worked");
        } finally {
            resumeSelfHealing.run();
        }
    }

    /** Waits for the fault's card to name the cause, and returns what the other cards showed without a reason. */
    private static Map<String, String> observe(LabWindow window, ComponentFaults faults, Fault fault, String name) {
        Map<String, String> others = new TreeMap<>();
        Set<String> impaired = new HashSet<>();
        Runnable recordOthers = () -> ComponentFaults.COMPONENTS.stream()
                .filter(card ->
                        !card.equals(fault.card()) && !window.cardState(card).equals("Healthy"))
                .forEach(card ->
                        others.computeIfAbsent(card, _ -> window.cardText(card) + ": " + window.problemsOf(card)));
        // Running kubectl takes time, so do not let it delay the measurement.
        CompletableFuture<Set<String>> impairedAtStart = CompletableFuture.supplyAsync(faults::findImpaired);
        double seconds = window.await(fault.card() + " to show: " + fault.cause(), () -> {
            recordOthers.run();
            return Set.of("Degraded", "Down").contains(window.cardState(fault.card()))
                    && window.problemsOf(fault.card()).contains(fault.cause());
        });
        Lab.report(name + ": shown as \"" + window.cardText(fault.card()) + "\"", seconds);
        window.screenshot("fault-" + name);
        assertFalse(window.text("cluster-headline").contains("is healthy"), window.text("cluster-headline"));

        impaired.addAll(impairedAtStart.join());
        long start = System.nanoTime();
        window.await("the end of the observation", () -> {
            recordOthers.run();
            impaired.addAll(faults.findImpaired());
            return Lab.secondsSince(start) > OBSERVATION.toSeconds();
        });
        others.forEach((card, text) -> System.out.println("lab: " + name + ": another card showed: " + text));
        others.keySet().removeAll(impaired);
        return others;
    }

    private static double awaitAllHealthy(LabWindow window) {
        return window.await(
                "seven Healthy cards",
                () -> ComponentFaults.COMPONENTS.stream()
                        .allMatch(card -> window.cardState(card).equals("Healthy")));
    }
}

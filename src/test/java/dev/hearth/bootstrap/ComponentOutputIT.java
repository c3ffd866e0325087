// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.cli.ExitCodes;
import dev.hearth.simulator.fault.SimulatedFault;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs commands without {@code --verbose}. */
class ComponentOutputIT extends AbstractCommandTest {
    @BeforeEach
    void writePlan() throws Exception {
        verbose = false;
        adapters.planFiles().write(adapters.initialDraft(), Path.of(plan));
    }

    @Test
    void summarizesPlanAndApplyByComponent() {
        assertEquals(ExitCodes.CHANGES, run("plan", plan, "--accept-new-host-keys"), this::output);
        assertEveryComponentIs("Planned");
        assertPrints("Create IPAddressPool metallb-system/traefik \\(cluster\\)");
        assertPrints("\\d+ preflight checks: no blocking problems");

        assertEquals(ExitCodes.OK, run("apply", plan), this::output);
        assertEveryComponentIs("Installed");
        assertPrints("Traefik +Installing");
        assertFalse(output().contains("cluster/metallb") || output().contains("\033"), this::output);

        assertEquals(ExitCodes.OK, run("apply", plan), this::output);
        assertEveryComponentIs("Up to date");

        assertEquals(ExitCodes.OK, run("failover-test", plan), this::output);
        assertPrints("VIP moved from node. to node., API server unavailable for");
        assertEquals(ExitCodes.OK, run("status", plan, "--steps", "--verbose"), this::output);
        assertPrints("cluster/metallb +Up to date");
    }

    @Test
    void planReportsFindingsThatApplyWouldRefuse() {
        adapters.homelab().setFault(SimulatedFault.FIREWALL_8472, true);

        assertEquals(ExitCodes.FINDINGS, run("plan", plan, "--accept-new-host-keys"), this::output);

        assertPrints("add \"node2/net.fw\" to \"remediate\"");
        assertPrints("hearth apply will refuse this plan");
        assertEveryComponentIs("Planned");
    }

    @Test
    void planReportsUnreachableNodesTogetherWithoutRetrying() throws Exception {
        adapters.hosts().pin(node(2).access(), adapters.hosts().fetchHostKey(node(2).access()));
        adapters.homelab().setPower("node2", false);
        adapters.homelab().setPower("node3", false);

        assertEquals(ExitCodes.FAILED, run("plan", plan, "--accept-new-host-keys"), this::output);
        assertPrints("Cannot connect to 2 nodes over SSH: node2, node3");
        assertPrints("preflight checks were skipped");

        assertEquals(ExitCodes.FAILED, run("plan", plan, "--json"), this::output);
        assertPrints("\"step-failed\",\"step\":\"node3/connect\"");
        assertFalse(output().contains("step-verifying"), this::output);
    }

    private void assertEveryComponentIs(String state) {
        for (String name :
                List.of("k3s", "kube-vip", "Sealed Secrets", "cert-manager", "MetalLB", "Traefik", "Argo CD")) {
            assertPrints("(?m)^" + name + " +" + state + " +v?\\d");
        }
    }

    private void assertPrints(String regex) {
        assertTrue(Pattern.compile(regex).matcher(output()).find(), () -> regex + " is missing in:\n" + output());
    }
}

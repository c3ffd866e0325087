// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.cli.ExitCodes;
import dev.hearth.domain.cluster.ClusterHealth;
import dev.hearth.domain.secret.Secret;
import dev.hearth.simulator.fault.SimulatedFault;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests {@code hearth status}, which gets the health from the cluster's API without SSH. */
class StatusCommandIT extends AbstractCommandTest {
    @Test
    void reportsHealthyDegradedOrBrokenWithoutSsh() throws Exception {
        startWithCluster(3, "platform");
        adapters.homelab().setFault(SimulatedFault.WRONG_SUDO_PASSWORD, true);
        assertNotEquals(
                ExitCodes.OK,
                run("status", plan, "--steps"),
                "--steps needs SSH and must fail with a wrong sudo password");
        assertEquals(ExitCodes.OK, run("status", plan), this::output);
        assertTrue(out.toString().contains("etcd: 3 of 3 members healthy; tolerates 1 failure."), this::output);
        assertTrue(
                out.toString().endsWith("Healthy: all health checks passed." + System.lineSeparator()), this::output);
        adapters.homelab().setPower("node3", false);
        assertEquals(ExitCodes.DEGRADED, run("status", plan, "--json"), this::output);
        assertTrue(out.toString().contains("\"level\":\"degraded\""), this::output);
        assertEquals(
                ClusterHealth.Level.DEGRADED,
                adapters.clusters()
                        .list()
                        .getFirst()
                        .lastHealthCheck()
                        .orElseThrow()
                        .level(),
                "the result must be stored for the cluster list in the GUI");
        adapters.homelab().setPower("node2", false);
        assertEquals(ExitCodes.BROKEN, run("status", plan), this::output);
        assertEquals("", err.toString());
        assertTrue(out.toString().contains("Offline or unreachable: node2, node3."), this::output);
        adapters.homelab().setPower("node1", false);
        assertEquals(ExitCodes.BROKEN, run("status", plan, "--json"), this::output);
        assertTrue(
                out.toString()
                        .contains(
                                "\"api\":false,\"pages\":false,\"servers\":3,\"voting\":0,\"may-fail\":0,\"away\":[\"node1\",\"node2\",\"node3\"]"),
                this::output);
    }

    @Test
    void doesNotReportHealthWhenApiCannotBeQueried() throws Exception {
        startWithCluster(3, "control-plane");
        Secret kubeconfig = adapters.kubeconfigs().load(adapters.kubeconfig("practice"));
        adapters.kubeconfigs().delete(adapters.kubeconfig("practice"));
        adapters.kubeconfigs()
                .merge(
                        adapters.kubeconfig("practice"),
                        "practice",
                        Secret.of(kubeconfig
                                .revealText()
                                .replaceAll(
                                        "certificate-authority-data: \\S+", "certificate-authority-data: b3RoZXI=")));
        assertEquals(ExitCodes.FINDINGS, run("status", plan), this::output);
        assertEquals("", out.toString());
        assertTrue(err.toString().contains("certificate"), this::output);
    }

    @Test
    void returnsUsageErrorForInvalidPlan() throws Exception {
        assertEquals(ExitCodes.USAGE, run("status", plan), "the plan file does not exist");
        for (String text : List.of("name: [home", "name: home\n", "schema: 99\nname: home\n")) {
            Files.writeString(Path.of(plan), text);
            assertEquals(ExitCodes.USAGE, run("status", plan), text);
            assertEquals(ExitCodes.USAGE, run("status", plan, "--steps"), text);
        }
    }
}

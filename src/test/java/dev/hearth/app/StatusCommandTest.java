// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.app.cli.ExitCodes;
import dev.hearth.domain.cluster.Health;
import dev.hearth.domain.secret.Secret;
import dev.hearth.practice.Fault;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What works is the cluster's own word: no machine is asked for it. */
class StatusCommandTest extends TypedCommands {
    @Test
    void itIsHealthyDegradedOrBrokenByWhatWorks() throws Exception {
        build(3, "platform");
        bench.homelab().set(Fault.WRONG_SUDO_PASSWORD, true);
        assertNotEquals(ExitCodes.OK, run("status", plan, "--steps"), "whoever asks a machine is refused");
        assertEquals(ExitCodes.OK, run("status", plan), this::all);
        assertTrue(out.toString().contains("3 of 3 servers vote, 1 more may fail."), this::all);
        assertTrue(out.toString().endsWith("Healthy: everything works." + System.lineSeparator()), this::all);
        bench.homelab().power("node3", false);
        assertEquals(ExitCodes.DEGRADED, run("status", plan, "--json"), this::all);
        assertTrue(out.toString().contains("\"level\":\"degraded\""), this::all);
        assertEquals(
                Health.Level.DEGRADED,
                bench.clusters().list().getFirst().looked().orElseThrow().level(),
                "the window's list says so, too");
        bench.homelab().power("node2", false);
        assertEquals(ExitCodes.BROKEN, run("status", plan), this::all);
        assertEquals("", err.toString());
        assertTrue(out.toString().contains("Off, or not reachable: node2, node3."), this::all);
        bench.homelab().power("node1", false);
        assertEquals(ExitCodes.BROKEN, run("status", plan, "--json"), this::all);
        assertTrue(
                out.toString()
                        .contains(
                                "\"api\":false,\"pages\":false,\"servers\":3,\"voting\":0,\"may-fail\":0,\"away\":[\"node1\",\"node2\",\"node3\"]"),
                this::all);
    }

    @Test
    void whoCannotAskTheClusterDoesNotCallItHealthy() throws Exception {
        build(3, "control-plane");
        Secret own = bench.kubeconfigs().load(bench.kubeconfig("practice"));
        bench.kubeconfigs().delete(bench.kubeconfig("practice"));
        bench.kubeconfigs()
                .merge(
                        bench.kubeconfig("practice"),
                        "practice",
                        Secret.of(own.revealText()
                                .replaceAll(
                                        "certificate-authority-data: \\S+", "certificate-authority-data: b3RoZXI=")));
        assertEquals(ExitCodes.FINDINGS, run("status", plan), this::all);
        assertEquals("", out.toString());
        assertTrue(err.toString().contains("certificate"), this::all);
    }

    @Test
    void aPlanThatCannotBeUsedIsNoAnswer() throws Exception {
        assertEquals(ExitCodes.USAGE, run("status", plan), "it is missing");
        for (String text : List.of("name: [home", "name: home\n", "schema: 99\nname: home\n")) {
            Files.writeString(Path.of(plan), text);
            assertEquals(ExitCodes.USAGE, run("status", plan), text);
            assertEquals(ExitCodes.USAGE, run("status", plan, "--steps"), text);
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.cli.ExitCodes;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.simulator.fault.SimulatedFault;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests how the CLI offers remediations and how the user accepts them. */
@Timeout(120)
class RemediationCommandIT extends AbstractCommandTest {
    @Test
    void offersRemediationAndAppliesItWhenPlanRequestsIt() throws Exception {
        ClusterDraft draft = adapters.initialDraft();
        adapters.planFiles().write(draft.withPlatform(draft.platform().withScope("control-plane")), Path.of(plan));
        adapters.homelab().setFault(SimulatedFault.FIREWALL_8472, true);
        assertEquals(ExitCodes.FINDINGS, run("apply", plan, "--accept-new-host-keys"), this::output);
        assertTrue(output().contains("add \"node2/net.fw\" to \"remediate\" in the plan file"), this::output);
        assertTrue(
                output().contains("\n    ufw prepend allow from 192.168.5.11 to any port 8472 proto udp"),
                this::output);

        Files.writeString(Path.of(plan), "mend: [node2/net.fw]\n", StandardOpenOption.APPEND);
        assertEquals(ExitCodes.CHANGES, run("plan", plan), this::output);
        assertTrue(
                out.toString()
                        .contains(
                                "Open ufw prepend allow from 192.168.5.13 to any port 8472 proto udp comment Hearth (node2)"),
                this::output);
        assertEquals(ExitCodes.OK, run("apply", plan), this::output);
        assertEquals(ExitCodes.OK, run("plan", plan), this::output);

        String[] addNodeArgs = {
            "add-node", plan, "--name", "node4", "--host", "192.168.5.14", "--role", "agent", "--accept-new-host-keys"
        };
        assertEquals(ExitCodes.FINDINGS, run(addNodeArgs), this::output);
        assertTrue(
                out.toString()
                        .contains(
                                "Open ufw prepend allow from 192.168.5.14 to any port 8472 proto udp comment Hearth (node2)"),
                this::output);
        assertTrue(err.toString().contains("--accept-firewall-rules"), this::output);
        assertEquals(
                ExitCodes.OK,
                run(Stream.concat(Stream.of(addNodeArgs), Stream.of("--accept-firewall-rules"))
                        .toArray(String[]::new)),
                this::output);
        assertTrue(out.toString().contains("Hearth will add a total of 1 firewall rule on node2."), this::output);
        assertEquals(ExitCodes.OK, run("plan", plan), this::output);

        assertEquals(ExitCodes.OK, run("remove-node", plan, "node4", "--confirm", "node4"), this::output);
        assertTrue(
                out.toString().contains("ufw delete allow from 192.168.5.14 to any port 8472 proto udp comment Hearth"),
                this::output);
        assertTrue(
                leftovers("192.168.5.12").contains("rule allow from 192.168.5.13 "),
                "the firewall rules for the remaining nodes must be kept");
        assertFalse(leftovers("192.168.5.12").contains("192.168.5.14"));
        assertEquals(ExitCodes.OK, run("uninstall", plan, "--confirm", "practice"), this::output);
        assertEquals("", leftovers("192.168.5.12"));
    }

    @Test
    void printsLikelyCauseAfterFailure() throws Exception {
        ClusterDraft draft = adapters.initialDraft();
        adapters.planFiles().write(draft.withPlatform(draft.platform().withScope("control-plane")), Path.of(plan));
        beforeRun = () -> adapters.homelab().setFault(SimulatedFault.CLOCK_OFF, true);
        assertEquals(ExitCodes.FAILED, run("apply", plan, "--accept-new-host-keys"), this::output);
        assertTrue(out.toString().contains("Most likely cause of the failure in node2/join-server:"), this::output);
        assertTrue(out.toString().contains("add \"node2/time.sync\" to \"remediate\" in the plan file"), this::output);

        adapters.homelab().setFault(SimulatedFault.CLOCK_OFF, false);
        assertEquals(ExitCodes.FAILED, run("apply", plan, "--json"), this::output);
        String last = out.toString().lines().reduce((one, next) -> next).orElseThrow();
        assertTrue(
                last.contains(
                        "\"event\":\"likely-causes\",\"steps\":[\"node2/join-server\"],\"causes\":[{\"id\":\"node2/time.skew\""),
                this::output);

        adapters.homelab().setFault(SimulatedFault.CLOCK_OFF, false);
        assertEquals(ExitCodes.FAILED, run("apply", plan, "--json", "--no-diagnosis"), this::output);
        assertFalse(out.toString().contains("likely-causes"), this::output);
    }
}

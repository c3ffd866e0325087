// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.app.cli.ExitCodes;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.practice.Fault;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What Hearth offers to put right, as a person at the terminal reads it and takes it up. */
@Timeout(120)
class MendCommandTest extends TypedCommands {
    @Test
    void applySaysWhatHearthCanDoAndDoesItWhenThePlanSaysSo() throws Exception {
        ClusterDraft draft = bench.firstDraft();
        bench.planFiles().write(draft.withPlatform(draft.platform().withScope("control-plane")), Path.of(plan));
        bench.homelab().set(Fault.FIREWALL_8472, true);
        assertEquals(ExitCodes.FINDINGS, run("apply", plan, "--accept-new-host-keys"), this::all);
        assertTrue(all().contains("add \"node2/net.fw\" to \"mend\" in the plan file"), this::all);
        assertTrue(all().contains("\n    ufw prepend allow from 192.168.5.11 to any port 8472 proto udp"), this::all);

        Files.writeString(Path.of(plan), "mend: [node2/net.fw]\n", StandardOpenOption.APPEND);
        assertEquals(ExitCodes.CHANGES, run("plan", plan), this::all);
        assertTrue(
                out.toString()
                        .contains(
                                "Open ufw prepend allow from 192.168.5.13 to any port 8472 proto udp comment Hearth (node2)"),
                this::all);
        assertEquals(ExitCodes.OK, run("apply", plan), this::all);
        assertEquals(ExitCodes.OK, run("plan", plan), this::all);

        String[] adding = {
            "add-node", plan, "--name", "node4", "--host", "192.168.5.14", "--role", "agent", "--accept-new-host-keys"
        };
        assertEquals(ExitCodes.FINDINGS, run(adding), this::all);
        assertTrue(
                out.toString()
                        .contains(
                                "Open ufw prepend allow from 192.168.5.14 to any port 8472 proto udp comment Hearth (node2)"),
                this::all);
        assertTrue(err.toString().contains("--accept-firewall-rules"), this::all);
        assertEquals(
                ExitCodes.OK,
                run(Stream.concat(Stream.of(adding), Stream.of("--accept-firewall-rules"))
                        .toArray(String[]::new)),
                this::all);
        assertTrue(out.toString().contains("Firewall rules are added on node2, 1 in all."), this::all);
        assertEquals(ExitCodes.OK, run("plan", plan), this::all);

        assertEquals(ExitCodes.OK, run("remove-node", plan, "node4", "--confirm", "node4"), this::all);
        assertTrue(
                out.toString().contains("ufw delete allow from 192.168.5.14 to any port 8472 proto udp comment Hearth"),
                this::all);
        assertTrue(leftovers("192.168.5.12").contains("rule allow from 192.168.5.13 "), "the others are let in still");
        assertFalse(leftovers("192.168.5.12").contains("192.168.5.14"));
        assertEquals(ExitCodes.OK, run("uninstall", plan, "--confirm", "practice"), this::all);
        assertEquals("", leftovers("192.168.5.12"));
    }

    @Test
    void afterAFailureApplySaysWhatIsMostLikelyBehindIt() throws Exception {
        ClusterDraft draft = bench.firstDraft();
        bench.planFiles().write(draft.withPlatform(draft.platform().withScope("control-plane")), Path.of(plan));
        atStart = () -> bench.homelab().set(Fault.CLOCK_OFF, true);
        assertEquals(ExitCodes.FAILED, run("apply", plan, "--accept-new-host-keys"), this::all);
        assertTrue(out.toString().contains("Most likely cause of node2/join-server:"), this::all);
        assertTrue(out.toString().contains("add \"node2/time.sync\" to \"mend\" in the plan file"), this::all);

        bench.homelab().set(Fault.CLOCK_OFF, false);
        assertEquals(ExitCodes.FAILED, run("apply", plan, "--json"), this::all);
        String last = out.toString().lines().reduce((one, next) -> next).orElseThrow();
        assertTrue(
                last.contains(
                        "\"event\":\"likely-causes\",\"steps\":[\"node2/join-server\"],\"causes\":[{\"id\":\"node2/time.skew\""),
                this::all);

        bench.homelab().set(Fault.CLOCK_OFF, false);
        assertEquals(ExitCodes.FAILED, run("apply", plan, "--json", "--no-diagnosis"), this::all);
        assertFalse(out.toString().contains("likely-causes"), this::all);
    }
}

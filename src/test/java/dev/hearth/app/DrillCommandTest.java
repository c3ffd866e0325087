// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.app.cli.ExitCodes;
import dev.hearth.domain.cluster.ClusterDraft;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class DrillCommandTest extends TypedCommands {
    /** Slow disks get a lease of 15 s; before it has run out, nobody else has the address. */
    @Test
    void aPatientLeaseIsGivenTheTimeToRunOut() throws Exception {
        ClusterDraft draft = bench.firstDraft();
        bench.planFiles()
                .write(
                        draft.withNodes(draft.nodes().subList(0, 3))
                                .withPlatform(draft.platform().withScope("control-plane")),
                        Path.of(plan));
        Files.writeString(Path.of(plan), Files.readString(Path.of(plan)) + "accepted: [node1/res.media]\n");
        assertEquals(ExitCodes.OK, run("apply", plan, "--accept-new-host-keys"), this::all);
        assertEquals(ExitCodes.OK, run("drill", plan), this::all);
        Matcher took = Pattern.compile("API silent [0-9.]+ s +(\\d+)\\.\\d s").matcher(out.toString());
        assertTrue(took.find() && Integer.parseInt(took.group(1)) >= 15, this::all);
    }
}

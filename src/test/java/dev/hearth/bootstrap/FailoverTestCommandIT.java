// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.cli.ExitCodes;
import dev.hearth.domain.cluster.ClusterDraft;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class FailoverTestCommandIT extends AbstractCommandTest {
    /**
     * With slow disks, kube-vip is configured with a 15 s lease. No other server takes the VIP before the lease
     * expires.
     */
    @Test
    void waitsForLongLeaseToExpire() throws Exception {
        ClusterDraft draft = adapters.initialDraft();
        adapters.planFiles()
                .write(
                        draft.withNodes(draft.nodes().subList(0, 3))
                                .withPlatform(draft.platform().withScope("control-plane")),
                        Path.of(plan));
        Files.writeString(Path.of(plan), Files.readString(Path.of(plan)) + "accepted: [node1/res.media]\n");
        assertEquals(ExitCodes.OK, run("apply", plan, "--accept-new-host-keys"), this::output);
        assertEquals(ExitCodes.OK, run("drill", plan), this::output);
        Matcher duration = Pattern.compile("API server unavailable for [0-9.]+ s +(\\d+)\\.\\d s")
                .matcher(out.toString());
        assertTrue(duration.find() && Integer.parseInt(duration.group(1)) >= 15, this::output);
    }

    @Test
    void reportsDowntimeOfApiServerHttpsAndDns() throws Exception {
        ClusterDraft draft = adapters.initialDraft();
        adapters.planFiles()
                .write(
                        draft.withNodes(draft.nodes().subList(0, 3))
                                .withPlatform(draft.platform().withScope("platform")),
                        Path.of(plan));
        assertEquals(ExitCodes.OK, run("apply", plan, "--accept-new-host-keys"), this::output);

        assertEquals(ExitCodes.OK, run("failover-test", plan), this::output);

        for (String service : List.of("API server", "HTTPS (Traefik)", "DNS (CoreDNS)")) {
            assertTrue(out.toString().contains(service + " unavailable for"), this::output);
        }
    }
}

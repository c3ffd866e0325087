// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The scenario that CI runs: build every component on two servers, add a third server, and apply again. */
@Tag("lab")
@ExtendWith(SaveNodeLogs.class)
class EndToEndLabTest {
    @Test
    void buildsPlatformThenAddsNodeThenFindsNothingToChange() throws IOException {
        HearthCli hearth = SharedCluster.PLATFORM.prepare(2);

        CommandResult build = hearth.run("apply").assertSuccess();
        build.report("build all components on two servers");
        assertTrue(build.changedSteps().contains("node2/join-server"), build.output());
        FullPlatformFixture.assertWorking(hearth);

        hearth.run("add-node", "--name", "node3", "--host", "192.168.5.13")
                .assertSuccess()
                .report("add a third server");
        hearth.kubectl().awaitHealthyServers(3);

        hearth.run("apply").assertNoChanges().report("second apply");
        hearth.kubectl().awaitPodsReady();
        hearth.run("status").assertHealthy();
        FullPlatformFixture.assertWorking(hearth);
        SharedCluster.PLATFORM.share();
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds, reboots and uninstalls one server on a very slow machine with its own kernel, cgroup v2, AppArmor,
 * systemd-resolved and an active ufw.
 */
@Tag("lab")
@ExtendWith(SaveNodeLogs.class)
class VirtualMachineLabTest {
    @Test
    void buildsRebootsAndUninstallsServer(@TempDir Path directory) throws IOException {
        Lab.resetNodes(List.of("vm"));
        Lab.ssh("node1", "ufw allow 22/tcp && ufw --force enable");
        assertEquals(
                List.of("cgroup2fs", "Y", "active"),
                Lab.ssh("node1", """
                        stat -fc %T /sys/fs/cgroup; cat /sys/module/apparmor/parameters/enabled
                        systemctl is-active systemd-resolved
                        """).lines().toList());
        Set<String> emptyNodeContents = NodeContents.of("node1");
        HearthCli hearth = HearthCli.in(directory);
        hearth.plan().writeControlPlane(1);
        hearth.plan().setAdvanced("timeout-scale", "10");
        hearth.plan().append("remediate: [node1/net.fw]\n");

        CommandResult build = hearth.run("apply").assertSuccess();
        build.report("build one server on a virtual machine");
        assertTrue(build.changedSteps().contains("node1/mend-net-fw"), build.output());
        hearth.run("status").assertHealthy();

        String firstBoot = bootId();
        hearth.run("restart-node", "node1").assertSuccess().report("restart the node");
        assertNotEquals(firstBoot, bootId());
        hearth.kubectl().awaitPodsReady();
        hearth.run("status").assertHealthy();
        hearth.run("apply").assertNoChanges();

        hearth.run("uninstall", "--confirm", "home").assertSuccess().report("uninstall");
        NodeContents.assertNothingAdded("node1", emptyNodeContents);
    }

    private static String bootId() {
        return Lab.ssh("node1", "cat /proc/sys/kernel/random/boot_id");
    }
}

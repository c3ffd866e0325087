// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Builds a cluster from a download mirror and a registry mirror on the LAN. */
@Tag("lab")
@ExtendWith(SaveNodeLogs.class)
class MirrorLabTest {
    private static final String REGISTRY = "http://192.168.5.1:5000";

    @Test
    void buildsClusterFromLocalMirrorAndRegistry(@TempDir Path directory) throws IOException {
        Lab.requireOffline("its download mirror and registry");
        Lab.resetNodes(3);
        HearthCli hearth = HearthCli.in(directory);
        hearth.plan().write(3, """
                scope: control-plane
                advanced:
                  mirror: http://192.168.5.1:8080/
                  registries: {docker.io: ["%1$s"], ghcr.io: ["%1$s"]}
                """.formatted(REGISTRY));
        hearth.run("apply").assertSuccess();
        hearth.kubectl().awaitHealthyServers(3);
        assertTrue(Lab.ssh("node2", "cat /etc/rancher/k3s/registries.yaml").contains(REGISTRY));
    }
}

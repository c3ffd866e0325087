// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Builds a cluster from a download mirror and a registry mirror on the LAN. */
@Tag("lab")
@ExtendWith(SaveNodeLogs.class)
class MirrorLabTest {
    private static final String REGISTRY = "http://192.168.5.1:5000";

    /** Serves a directory, and holds back the last percent of large files until the given file exists. */
    private static final String STALLING_MIRROR = """
            import http.server, os, sys, time
            class Handler(http.server.SimpleHTTPRequestHandler):
                def copyfile(self, source, target):
                    data = source.read()
                    cut = len(data) * 99 // 100
                    target.write(data[:cut])
                    while len(data) > 1000000 and not os.path.exists(sys.argv[2]):
                        time.sleep(0.2)
                    target.write(data[cut:])
            os.chdir(sys.argv[1])
            server = http.server.ThreadingHTTPServer(("127.0.0.1", 8099), Handler)
            print("listening")
            server.serve_forever()
            """;

    @Test
    void buildsClusterFromMirrorsAndReportsStalledDownload(@TempDir Path directory) throws Exception {
        Lab.requireOffline("its download mirror and registry");
        Lab.resetNodes(2);
        HearthCli hearth = HearthCli.in(directory);
        hearth.plan().write(2, """
                scope: control-plane
                advanced:
                  mirror: http://127.0.0.1:8099/
                  registries: {docker.io: ["%1$s"], ghcr.io: ["%1$s"]}
                """.formatted(REGISTRY));
        Path resume = directory.resolve("resume");
        Path log = directory.resolve("mirror.log");
        Process mirror = Lab.startOnWorkstation(
                Map.of(),
                log,
                List.of(
                        "python3",
                        "-u",
                        "-c",
                        STALLING_MIRROR,
                        Lab.STATE.resolve("mirror").toString(),
                        resume.toString()));
        try {
            Lab.await("the stalling mirror", () -> Lab.read(log).contains("listening"));
            RunningCommand apply = hearth.start("apply");
            Lab.await("the stall", () -> apply.output().contains("download-stalled"));
            Files.createFile(resume);
            apply.awaitExit().assertSuccess();
        } finally {
            mirror.destroy();
        }
        hearth.kubectl().awaitHealthyServers(2);
        assertTrue(Lab.ssh("node2", "cat /etc/rancher/k3s/registries.yaml").contains(REGISTRY));
    }
}

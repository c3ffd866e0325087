// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.cli.ExitCodes;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests commands that run while the window is building the same cluster. */
@Timeout(180)
class BusyClusterIT extends AbstractCommandTest {
    @Test
    void keepsStoredPlanWhenRunCannotStart() throws Exception {
        ClusterDraft building = adapters.initialDraft();
        adapters.clusters().save(building);
        adapters.planFiles()
                .write(
                        building.withNodes(building.nodes().subList(0, 1))
                                .withPlatform(building.platform().withScope("control-plane")),
                        Path.of(plan));
        beforeRun = () -> {
            assertEquals(1, adapters.clusters().load("practice").nodes().size());
            throw Problem.blocking(ProblemCode.JOURNAL_BUSY, Map.of("path", "journal.jsonl"))
                    .asException();
        };
        assertEquals(ExitCodes.FINDINGS, run("apply", plan, "--accept-new-host-keys"), this::output);
        assertEquals(building, adapters.clusters().load("practice"));
    }

    @Test
    void revertsAddedNodeWhenClusterIsLocked() throws Exception {
        startWithCluster(1, "control-plane");
        Files.writeString(Path.of(plan), "# the rack in the cellar\n" + Files.readString(Path.of(plan)));
        String before = Files.readString(Path.of(plan));
        ClusterDraft stored = adapters.clusters().load("practice");
        List<String> planned = new ArrayList<>();
        writeLock = Optional.of(() -> {
            planned.add(adapters.clusters().load("practice").nodes().getLast().name());
            throw Problem.blocking(
                            ProblemCode.CLUSTER_BUSY,
                            Map.of(
                                    "host",
                                    "node1",
                                    "owner",
                                    "ann@laptop",
                                    "since",
                                    "2026-11-22T11:20:00Z",
                                    "seconds",
                                    "5",
                                    "path",
                                    "/run/hearth"))
                    .asException();
        });
        String[] addNodeArgs = {
            "add-node", plan, "--name", "node2", "--host", "192.168.5.12", "--accept-new-host-keys", "--no-diagnosis"
        };
        assertEquals(ExitCodes.FINDINGS, run(addNodeArgs), this::output);
        assertEquals(
                "node2",
                planned.getFirst(),
                "the stored plan must include the new node during the run, because the recovery kit contains that plan");
        assertEquals(before, Files.readString(Path.of(plan)));
        assertEquals(stored, adapters.clusters().load("practice"));
        writeLock = Optional.empty();
        assertEquals(ExitCodes.OK, run(addNodeArgs), this::output);
        assertEquals(2, adapters.clusters().load("practice").nodes().size());
    }
}

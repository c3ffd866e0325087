// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.adapter.storage.AppFolders;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.release.Releases;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.ui.OperationType;
import dev.hearth.ui.Workbench.PreparedPlan;
import dev.hearth.ui.testing.UiSamples;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which versions are pinned for a cluster, from its first run until its removal. */
class PinnedReleasesTest {
    @TempDir
    private Path home;

    @Test
    void keepsVersionsOfLastSuccessfulRunUntilUpgrade() throws Exception {
        try (RealWorkbench workbench = new RealWorkbench(
                new AppFolders(
                        home.resolve("config"), home.resolve("data"), home.resolve("cache"), home.resolve("state")),
                Map.of(),
                home)) {
            ClusterDraft draft = UiSamples.draft()
                    .withPlatform(ClusterDraft.Platform.empty().withScope("control-plane"))
                    .withName("home");
            workbench.clusters().create(draft);
            ClusterSpec spec = Objects.requireNonNull(workbench.check(draft).spec());
            Path pinnedFile = workbench.clusters().folder("home").resolve("releases.yaml");
            run(workbench, spec, OperationType.DRILL);
            assertFalse(Files.exists(pinnedFile), "a drill builds nothing");
            run(workbench, spec, OperationType.BUILD);
            String bundled = Files.readString(pinnedFile);

            String kubeVipVersion =
                    prepare(workbench, spec).releases().kubeVip().version();
            Files.writeString(pinnedFile, bundled.replace(kubeVipVersion, "v0.9.9"));
            assertEquals(
                    Map.of("kube-vip", kubeVipVersion),
                    prepare(workbench, spec)
                            .releases()
                            .findNewerIn(prepare(workbench, spec).newest()));
            run(workbench, spec, OperationType.REPAIR);
            assertEquals("v0.9.9", prepare(workbench, spec).releases().kubeVip().version());
            run(workbench, spec, OperationType.UPGRADE);
            assertEquals(bundled, Files.readString(pinnedFile));

            workbench.clusters().markRemoved("home");
            assertFalse(Files.exists(pinnedFile));
        }
    }

    /** Bypasses the workbench, which would probe the plan's IP addresses. They may belong to real machines. */
    private static PreparedPlan prepare(RealWorkbench workbench, ClusterSpec spec) throws Exception {
        Releases releases = workbench.artifacts("home").loadReleases(spec.sources());
        return new PreparedPlan(
                spec,
                releases,
                workbench.artifacts("home").newestReleases(spec.sources(), releases),
                Plan.of(List.of(), true),
                OperationType.BUILD);
    }

    private static void run(RealWorkbench workbench, ClusterSpec spec, OperationType operationType) throws Exception {
        PreparedPlan prepared = prepare(workbench, spec).withOperation(operationType);
        assertTrue(workbench
                        .start(prepared, RunEvent.Mode.APPLY, entry -> {}, line -> {})
                        .await()
                == RunEvent.Outcome.READY);
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.adapter.storage.AppFolders;
import dev.hearth.application.run.OperationType;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.release.Releases;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.state.RunEvent;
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
        try (RealAdapters adapters = new RealAdapters(
                new AppFolders(
                        home.resolve("config"), home.resolve("data"), home.resolve("cache"), home.resolve("state")),
                Map.of(),
                home)) {
            ClusterDraft draft = UiSamples.draft()
                    .withPlatform(ClusterDraft.Platform.empty().withScope("control-plane"))
                    .withName("home");
            adapters.clusters().create(draft);
            ClusterSpec spec =
                    Objects.requireNonNull(ClusterDraftValidator.validate(draft).spec());
            Path pinnedFile = adapters.clusters().folder("home").resolve("releases.yaml");
            run(adapters, spec, OperationType.FAILOVER_TEST);
            assertFalse(Files.exists(pinnedFile), "a failover test must not pin versions");
            run(adapters, spec, OperationType.BUILD);
            String bundled = Files.readString(pinnedFile);

            String kubeVipVersion = prepare(adapters, spec).releases().kubeVip().version();
            Files.writeString(pinnedFile, bundled.replace(kubeVipVersion, "v0.9.9"));
            assertEquals(
                    Map.of("kube-vip", kubeVipVersion),
                    prepare(adapters, spec)
                            .releases()
                            .findNewerIn(prepare(adapters, spec).newest()));
            run(adapters, spec, OperationType.REPAIR);
            assertEquals("v0.9.9", prepare(adapters, spec).releases().kubeVip().version());
            run(adapters, spec, OperationType.UPGRADE);
            assertEquals(bundled, Files.readString(pinnedFile));

            adapters.clusters().markRemoved("home");
            assertFalse(Files.exists(pinnedFile));
        }
    }

    /** Bypasses the adapters, which would probe the plan's IP addresses. They may belong to real machines. */
    private static PreparedPlan prepare(RealAdapters adapters, ClusterSpec spec) throws Exception {
        Releases releases = adapters.artifacts("home").loadReleases(spec.sources());
        return new PreparedPlan(
                spec,
                releases,
                adapters.artifacts("home").newestReleases(spec.sources(), releases),
                Plan.of(List.of(), true),
                OperationType.BUILD,
                List.of());
    }

    private static void run(RealAdapters adapters, ClusterSpec spec, OperationType operationType) throws Exception {
        PreparedPlan prepared = prepare(adapters, spec).withOperation(operationType);
        assertTrue(adapters.useCases()
                        .runPlan()
                        .start(prepared, RunEvent.Mode.APPLY, entry -> {}, line -> {})
                        .await()
                == RunEvent.Outcome.READY);
    }
}

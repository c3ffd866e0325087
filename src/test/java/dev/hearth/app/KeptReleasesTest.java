// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.adapter.store.Folders;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.release.Releases;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.run.Event;
import dev.hearth.ui.Errand;
import dev.hearth.ui.Workbench.Prepared;
import dev.hearth.ui.kit.Samples;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which versions a cluster of this desktop has, from its first run to its end. */
class KeptReleasesTest {
    @TempDir
    private Path home;

    @Test
    void aClusterHasTheVersionsOfItsLastGoodRunUntilItIsUpgraded() throws Exception {
        try (HomeWorkbench bench = new HomeWorkbench(
                new Folders(home.resolve("config"), home.resolve("data"), home.resolve("cache"), home.resolve("state")),
                Map.of(),
                home)) {
            ClusterDraft draft = Samples.draft()
                    .withPlatform(ClusterDraft.Platform.empty().withScope("control-plane"))
                    .withName("home");
            bench.clusters().create(draft);
            ClusterSpec spec = Objects.requireNonNull(bench.check(draft).spec());
            Path kept = bench.clusters().folder("home").resolve("releases.yaml");
            run(bench, spec, Errand.DRILL);
            assertFalse(Files.exists(kept), "a drill builds nothing");
            run(bench, spec, Errand.BUILD);
            String program = Files.readString(kept);

            String vip = prepared(bench, spec).releases().kubeVip().version();
            Files.writeString(kept, program.replace(vip, "v0.9.9"));
            assertEquals(
                    Map.of("kube-vip", vip),
                    prepared(bench, spec).releases().newer(prepared(bench, spec).newest()));
            run(bench, spec, Errand.REPAIR);
            assertEquals("v0.9.9", prepared(bench, spec).releases().kubeVip().version());
            run(bench, spec, Errand.UPGRADE);
            assertEquals(program, Files.readString(kept));

            bench.clusters().removed("home");
            assertFalse(Files.exists(kept));
        }
    }

    /** Not by the bench, which would knock at the plan's addresses: those may be somebody's machines. */
    private static Prepared prepared(HomeWorkbench bench, ClusterSpec spec) throws Exception {
        Releases releases = bench.artifacts("home").releases(spec.sources());
        return new Prepared(
                spec,
                releases,
                bench.artifacts("home").newest(spec.sources(), releases),
                Plan.of(List.of(), true),
                Errand.BUILD);
    }

    private static void run(HomeWorkbench bench, ClusterSpec spec, Errand errand) throws Exception {
        Prepared prepared = prepared(bench, spec).as(errand);
        assertTrue(
                bench.start(prepared, Event.Mode.APPLY, entry -> {}, line -> {}).await() == Event.Outcome.READY);
    }
}

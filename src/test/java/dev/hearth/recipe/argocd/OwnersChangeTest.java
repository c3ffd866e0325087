// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.argocd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.hearth.engine.plan.Probe;
import dev.hearth.manifest.ArgoCd;
import dev.hearth.manifest.Documents;
import dev.hearth.manifest.GitTree;
import dev.hearth.port.ObjectRef;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that is built again from a repository where its owner has changed what Hearth wrote. */
class OwnersChangeTest {
    private static final String STATUS = "{sync: {status: %s}, health: {status: Healthy}, "
            + "resources: [{kind: Deployment, namespace: traefik, name: traefik, status: %1$s}]}\n";

    @TempDir
    Path folder;

    @Test
    void isNoReasonToStopAndArrivesWithTheHandOver() throws Exception {
        ArgoWorld world = new ArgoWorld(folder);
        world.sample = Documents.manifest(Documents.parse("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: traefik, namespace: traefik}
                spec: {selector: {matchLabels: {app: traefik}}}
                """).getFirst());
        world.put(world.sample);
        world.run(new RepositoryStep(world.info(), world.source(), world.repository(), "home", "read me\n"));
        ApplicationsStep applications = new ApplicationsStep(world.info(), world.source());
        world.run(applications);
        world.argo("traefik", STATUS.formatted("OutOfSync"));
        assertInstanceOf(Probe.Needed.class, applications.probe(world), "nobody but Hearth wrote it");

        world.branches.get("main").put(GitTree.path("traefik", world.sample.ref()), "theirs\n");
        assertEquals(
                "1 Applications Synced, 1 to be as in Git",
                assertInstanceOf(Probe.Satisfied.class, world.run(applications)).evidence());

        pod(world, 0);
        HandOverStep handOver = new HandOverStep(world.info(), world.source());
        world.run(handOver);
        pod(world, 1);
        world.argo("traefik", STATUS.formatted("Synced"));
        world.argo("root", STATUS.formatted("Synced"));
        assertInstanceOf(Probe.Satisfied.class, handOver.probe(world), "what its owner changed starts anew");

        Documents.at(world.objects.get(ArgoCd.application("traefik")), "spec", "syncPolicy", "automated")
                .put("enabled", false);
        world.argo("traefik", STATUS.formatted("OutOfSync"));
        assertEquals(
                "1 Applications Synced/Healthy",
                assertInstanceOf(Probe.Satisfied.class, world.run(handOver)).evidence(),
                "who switched it off syncs");
    }

    private static void pod(ArgoWorld world, int restarts) {
        world.objects.put(
                new ObjectRef("v1", "Pod", "traefik", "a"),
                Documents.parse("apiVersion: v1\nkind: Pod\nmetadata: {name: a, namespace: traefik}\n"
                                + "status: {containerStatuses: [{restartCount: " + restarts + "}]}\n")
                        .getFirst());
    }
}

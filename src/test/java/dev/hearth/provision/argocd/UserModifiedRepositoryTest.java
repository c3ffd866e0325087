// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.argocd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.manifest.ArgoCdManifests;
import dev.hearth.manifest.GitOpsLayout;
import dev.hearth.manifest.YamlDocuments;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rebuilds a cluster from a repository in which the user has changed files that Hearth wrote. */
class UserModifiedRepositoryTest {
    private static final String STATUS = "{sync: {status: %s}, health: {status: Healthy}, "
            + "resources: [{kind: Deployment, namespace: traefik, name: traefik, status: %1$s}]}\n";

    @TempDir
    Path folder;

    @Test
    void toleratesUserChangeAndSyncsItWithAutoSync() throws Exception {
        FakeArgoCdEnvironment fake = new FakeArgoCdEnvironment(folder);
        fake.traefikManifest = YamlDocuments.toManifest(YamlDocuments.parse("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: traefik, namespace: traefik}
                spec: {selector: {matchLabels: {app: traefik}}}
                """).getFirst());
        fake.put(fake.traefikManifest);
        fake.run(new WriteRepositoryStep(fake.info(), fake.treeBuilder(), fake.repository(), "home", "read me\n"));
        CreateApplicationsStep applications = new CreateApplicationsStep(fake.info(), fake.treeBuilder());
        fake.run(applications);
        fake.setApplicationStatus("traefik", STATUS.formatted("OutOfSync"));
        assertInstanceOf(ProbeResult.Needed.class, applications.probe(fake), "nobody but Hearth wrote it");

        fake.branches.get("main").put(GitOpsLayout.path("traefik", fake.traefikManifest.ref()), "theirs\n");
        assertEquals(
                "1 Applications Synced, 1 to be as in Git",
                assertInstanceOf(ProbeResult.Satisfied.class, fake.run(applications))
                        .evidence());

        putPod(fake, 0);
        EnableAutoSyncStep autoSync = new EnableAutoSyncStep(fake.info(), fake.treeBuilder());
        fake.run(autoSync);
        putPod(fake, 1);
        fake.setApplicationStatus("traefik", STATUS.formatted("Synced"));
        fake.setApplicationStatus("root", STATUS.formatted("Synced"));
        assertInstanceOf(ProbeResult.Satisfied.class, autoSync.probe(fake), "what its owner changed starts anew");

        YamlDocuments.mappingAt(
                        fake.objects.get(ArgoCdManifests.application("traefik")), "spec", "syncPolicy", "automated")
                .put("enabled", false);
        fake.setApplicationStatus("traefik", STATUS.formatted("OutOfSync"));
        assertEquals(
                "1 Applications Synced/Healthy",
                assertInstanceOf(ProbeResult.Satisfied.class, fake.run(autoSync))
                        .evidence(),
                "who switched it off syncs");
    }

    private static void putPod(FakeArgoCdEnvironment fake, int restarts) {
        fake.objects.put(
                new ObjectRef("v1", "Pod", "traefik", "a"),
                YamlDocuments.parse("apiVersion: v1\nkind: Pod\nmetadata: {name: a, namespace: traefik}\n"
                                + "status: {containerStatuses: [{restartCount: " + restarts + "}]}\n")
                        .getFirst());
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.cli.ExitCodes;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.DownloadSources;
import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.release.ReleaseFile;
import dev.hearth.domain.release.Releases;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.ArtifactRepository;
import dev.hearth.support.VerificationCache;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests a cluster from a workstation that did not build it and has only the plan file. */
class OtherWorkstationIT extends AbstractCommandTest {
    @Test
    void reportsSameHealthWithOnlyThePlanFile() throws Exception {
        build(3, "platform");
        deleteLocalStateExceptPlan();
        assertEquals(ExitCodes.OK, run("status", plan, "--steps"), this::output);
        assertTrue(out.toString().contains("3 of 3 members healthy"), this::output);
        assertTrue(
                out.toString()
                        .lines()
                        .anyMatch(line ->
                                line.matches("Traefik +(\\d+) of \\1 steps up to date, 1 of 1 workloads ready")),
                this::output);
        assertFalse(api().nodes().isEmpty(), "its kubeconfig is here now");
    }

    @Test
    void reportsOfflineNodeWithOnlyThePlanFile() throws Exception {
        build(3, "control-plane");
        deleteLocalStateExceptPlan();
        workbench.homelab().setPower("node1", false);
        assertEquals(ExitCodes.DEGRADED, run("status", plan), this::output);
        assertTrue(out.toString().contains("2 of 3 members healthy"), this::output);
    }

    /** The Git host already knows that key, whereas a new one would have to be registered first. */
    @Test
    void readsDeployKeyFromCluster() throws Exception {
        ClusterDraft draft = workbench.initialDraft();
        ClusterDraft withGit = draft.withPlatform(
                draft.platform().withGit(new ClusterDraft.Git("ssh", "git@git.example.com:ann/home.git", "", "", "")));
        workbench.planFiles().write(withGit, Path.of(plan));
        assertEquals(ExitCodes.OK, run("apply", plan, "--accept-new-host-keys"), this::output);
        deleteLocalStateExceptPlan();
        WorkbenchPlanFactory planFactory = new WorkbenchPlanFactory(
                workbench, workbench.hosts(), workbench.homelab().apis(), VerificationCache.inMemory());
        GitTarget.Ssh target =
                (GitTarget.Ssh) workbench.check(withGit).spec().platform().git();
        ClusterSpec spec = Objects.requireNonNull(workbench.check(withGit).spec());
        assertEquals(Optional.of(Secret.of("practice")), planFactory.findDeployKey(target, spec));
        assertEquals(
                Optional.empty(),
                planFactory.findDeployKey(new GitTarget.Ssh("git@git.example.com:ann/other.git", "main", null), spec));
        workbench.clusters().save(withGit);
        assertEquals(
                Optional.of(Secret.of("practice")),
                planFactory.findDeployKey(target, workbench.clusters().folder("practice")),
                "the window knows the plan by its folder");
    }

    @Test
    void findsNoDeployKeyWhenNoClusterExists() throws Exception {
        ClusterSpec spec =
                Objects.requireNonNull(workbench.check(workbench.initialDraft()).spec());
        WorkbenchPlanFactory planFactory = new WorkbenchPlanFactory(
                workbench, workbench.hosts(), workbench.homelab().apis(), VerificationCache.inMemory());
        assertEquals(
                Optional.empty(),
                planFactory.findDeployKey(new GitTarget.Ssh("git@git.example.com:ann/home.git", "main", null), spec));
    }

    /** The recovery kit is on the other workstation, so the plan refers to a file that does not exist here. */
    private void deleteLocalStateExceptPlan() throws Exception {
        ClusterDraft draft = workbench.planFiles().read(Path.of(plan)).draft();
        workbench
                .planFiles()
                .write(
                        draft.withPlatform(draft.platform()
                                .withRecovery(new ClusterDraft.Recovery(
                                        folder.resolve("none.age").toString(), "practice", ""))),
                        Path.of(plan));
        ArtifactRepository artifacts = workbench.artifacts("practice");
        Releases releases = artifacts.loadReleases(DownloadSources.upstream());
        for (ReleaseFile download : Stream.of(
                        releases.manifests(false), releases.k3s().binary().values())
                .flatMap(Collection::stream)
                .toList()) {
            if (artifacts.findCached(download).isPresent()) {
                Files.delete(artifacts.findCached(download).get().file());
            }
        }
        workbench.kubeconfigs().delete(workbench.kubeconfig("practice"));
        workbench.clusters().markRemoved("practice");
        workbench.clusters().rename("practice", workbench.initialDraft().withName("another"));
    }
}

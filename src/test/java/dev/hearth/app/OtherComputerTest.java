// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.app.cli.ExitCodes;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.Sources;
import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.release.Download;
import dev.hearth.domain.release.Releases;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.Artifacts;
import dev.hearth.port.KnownSums;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A cluster is looked at from a computer that did not build it: there is a plan file here, and nothing else. */
class OtherComputerTest extends TypedCommands {
    @Test
    void aClusterIsAsWellAsFromTheOneThatBuiltIt() throws Exception {
        build(3, "platform");
        leaveOnlyThePlan();
        assertEquals(ExitCodes.OK, run("status", plan, "--steps"), this::all);
        assertTrue(out.toString().contains("3 of 3 servers vote"), this::all);
        assertTrue(
                out.toString()
                        .lines()
                        .anyMatch(line ->
                                line.matches("Traefik +(\\d+) of \\1 steps as planned, 1 of 1 workloads ready")),
                this::all);
        assertFalse(api().nodes().isEmpty(), "its kubeconfig is here now");
    }

    @Test
    void aNodeThatIsAwayIsStillSeen() throws Exception {
        build(3, "control-plane");
        leaveOnlyThePlan();
        bench.homelab().power("node1", false);
        assertEquals(ExitCodes.DEGRADED, run("status", plan), this::all);
        assertTrue(out.toString().contains("2 of 3 servers vote"), this::all);
    }

    /** The host of the repository knows that key, and a new one would have to be registered there first. */
    @Test
    void theDeployKeyComesFromTheCluster() throws Exception {
        ClusterDraft draft = bench.firstDraft();
        ClusterDraft whole = draft.withPlatform(
                draft.platform().withGit(new ClusterDraft.Git("ssh", "git@git.example.com:ann/home.git", "", "", "")));
        bench.planFiles().write(whole, Path.of(plan));
        assertEquals(ExitCodes.OK, run("apply", plan, "--accept-new-host-keys"), this::all);
        leaveOnlyThePlan();
        Recipes recipes = new Recipes(bench, bench.hosts(), bench.homelab().apis(), KnownSums.inMemory());
        GitTarget.Ssh target =
                (GitTarget.Ssh) bench.check(whole).spec().platform().git();
        ClusterSpec spec = Objects.requireNonNull(bench.check(whole).spec());
        assertEquals(Optional.of(Secret.of("practice")), recipes.deployKey(target, spec));
        assertEquals(
                Optional.empty(),
                recipes.deployKey(new GitTarget.Ssh("git@git.example.com:ann/other.git", "main", null), spec));
        bench.clusters().save(whole);
        assertEquals(
                Optional.of(Secret.of("practice")),
                recipes.deployKey(target, bench.clusters().folder("practice")),
                "the window knows the plan by its folder");
    }

    @Test
    void nobodyIsAskedForAKeyWhereNoClusterStands() throws Exception {
        ClusterSpec spec =
                Objects.requireNonNull(bench.check(bench.firstDraft()).spec());
        Recipes recipes = new Recipes(bench, bench.hosts(), bench.homelab().apis(), KnownSums.inMemory());
        assertEquals(
                Optional.empty(),
                recipes.deployKey(new GitTarget.Ssh("git@git.example.com:ann/home.git", "main", null), spec));
    }

    /** The kit is on the other computer: here the plan names a file that is not there. */
    private void leaveOnlyThePlan() throws Exception {
        ClusterDraft left = bench.planFiles().read(Path.of(plan)).draft();
        bench.planFiles()
                .write(
                        left.withPlatform(left.platform()
                                .withRecovery(new ClusterDraft.Recovery(
                                        folder.resolve("none.age").toString(), "practice", ""))),
                        Path.of(plan));
        Artifacts artifacts = bench.artifacts("practice");
        Releases releases = artifacts.releases(Sources.upstream());
        for (Download download : Stream.of(
                        releases.manifests(false), releases.k3s().binary().values())
                .flatMap(Collection::stream)
                .toList()) {
            if (artifacts.cached(download).isPresent()) {
                Files.delete(artifacts.cached(download).get().file());
            }
        }
        bench.kubeconfigs().delete(bench.kubeconfig("practice"));
        bench.clusters().removed("practice");
        bench.clusters().rename("practice", bench.firstDraft().withName("another"));
    }
}

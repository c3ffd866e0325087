// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.node.K3sPaths;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the current code can take over the cluster, local files and Git repository that each supported release of
 * Hearth created. The clusters without Git have one server, and each meets the current code through a different
 * command.
 */
@Tag("lab")
@ExtendWith(SaveNodeLogs.class)
class CompatibilityLabTest {
    /**
     * The steps that change a cluster of the first two releases. Every object in Git is protected from pruning,
     * workloads get resource requests, and namespaces get Pod Security labels. kube-vip gets a priority class, Traefik
     * gets a PodDisruptionBudget, and Argo CD's routes get the default priority.
     */
    private static final Set<String> DOCUMENTED_CHANGES = Set.of(
            "cluster/kube-vip",
            "cluster/sealed-secrets",
            "cluster/unseal-proof",
            "cluster/cert-manager",
            "cluster/staging-certificate",
            "cluster/certificate",
            "cluster/metallb",
            "cluster/address-pools",
            "cluster/traefik-definitions",
            "cluster/traefik",
            "cluster/traefik-disruption-budget",
            "cluster/routes",
            "cluster/argo-cd",
            "cluster/argo-cd-page",
            "desktop/repository",
            "cluster/record-plan");

    @TempDir
    Path directory;

    @Test
    void repairsFirstReleaseWithoutGit() throws IOException {
        assertMaintainsWithoutGit(HearthCli.OLDEST_RELEASE, "repair");
    }

    @Test
    void appliesToSecondReleaseWithoutGit() throws IOException {
        assertMaintainsWithoutGit(HearthCli.SECOND_RELEASE, "apply");
    }

    @Test
    void upgradesThirdReleaseWithoutGit() throws IOException {
        assertMaintainsWithoutGit(HearthCli.THIRD_RELEASE, "upgrade");
    }

    @Test
    void takesOverClusterOfThirdRelease() throws IOException {
        HearthCli current = prepare();
        build(current.atCommit(HearthCli.THIRD_RELEASE));

        current.run("status").assertHealthy();
        // The ownership marker gets the fingerprint of the cluster's CA, and the cluster gets a record of its plan.
        CommandResult update = current.run("apply").assertSuccess();
        assertEquals(List.of("desktop/repository", "cluster/record-plan"), update.changedSteps(), update.output());
        String gitHead = SimulatedInternet.gitHead();
        current.run("apply").assertNoChanges();
        current.run("repair").assertNoChanges();

        assertEquals(gitHead, SimulatedInternet.gitHead(), "no second commit may be pushed");
        FullPlatformFixture.assertWorking(current);
    }

    @Test
    void takesOverClusterOfFirstRelease() throws IOException {
        HearthCli current = prepare();
        build(current.atCommit(HearthCli.OLDEST_RELEASE));

        // CoreDNS gets more replicas. The shared steps also add Traefik's longer read timeout and SAMEORIGIN.
        assertTakesOver(current, "cluster/scale-coredns");

        assertEquals(
                "",
                current.kubectl().run("-n", "traefik", "get", "middleware", "dashboard-login", "--ignore-not-found"),
                "an existing dashboard gets no login unless the user opts in");
    }

    @Test
    void takesOverClusterAndSnapshotOfSecondRelease() throws IOException {
        HearthCli current = prepare();
        HearthCli released = current.atCommit(HearthCli.SECOND_RELEASE);
        build(released);
        String snapshot = directory.resolve("home-etcd-snapshot.age").toString();
        released.run("snapshot download", "--output", snapshot).assertSuccess();
        String certificate = servedCertificate(released);

        // The dashboard's login is also protected from pruning.
        assertTakesOver(current, "cluster/dashboard-login");

        Lab.resetNodes(3);
        current.forgetHostKeys();
        current.run("snapshot restore", "--from", snapshot, "--confirm", "home", "--accept-new-host-keys")
                .assertSuccess()
                .report("restore the released snapshot");
        current.kubectl().awaitHealthyServers(3);
        // The snapshot is older than the repository, so the components are updated again.
        current.kubectl().awaitPodsReady();
        current.run("apply").assertSuccess();
        for (String server : List.of("node1", "node2", "node3")) {
            assertFalse(
                    Lab.ssh(server, "cat " + K3sPaths.CONFIG).contains("secrets-encryption"),
                    server + " must not encrypt Secrets, because the restored data is not encrypted");
        }
        assertEquals(certificate, servedCertificate(current), "the certificate is restored");
        FullPlatformFixture.assertWorking(current);
    }

    /** Builds one server with the release. Then runs the given command, followed by every other that changes it. */
    private void assertMaintainsWithoutGit(String release, String firstCommand) throws IOException {
        HearthCli current = FullPlatformFixture.prepareSingleServer(directory);
        build(current.atCommit(release));
        String certificate = servedCertificate(current);

        if (firstCommand.equals("upgrade")) {
            upgrade(current);
            current.kubectl().awaitPodsReady();
            // An upgrade does not store the plan, which now names another releases file. The first apply does.
            CommandResult first = current.run("apply").assertSuccess();
            assertEquals(List.of("desktop/recovery-kit", "cluster/record-plan"), first.changedSteps(), first.output());
        } else {
            current.run(firstCommand).assertSuccess().report(firstCommand + " with the current version");
        }
        current.kubectl().awaitPodsReady();
        current.run("apply").assertNoChanges();
        current.run("repair").assertNoChanges();
        if (!firstCommand.equals("upgrade")) {
            upgrade(current);
        }
        current.run("add-node", "--name", "node2", "--host", "192.168.5.12", "--role", "agent")
                .assertSuccess()
                .report("add an agent");

        assertEquals(List.of("node1", "node2"), current.kubectl().nodeNames());
        current.kubectl().awaitPodsReady();
        current.run("status", "--steps").assertHealthy();
        assertEquals(certificate, servedCertificate(current), "the certificate is not issued again");
        FullPlatformFixture.assertWorking(current);
    }

    /** Upgrades to a {@link NextMinorRelease} in the offline lab, and to the versions that Hearth ships otherwise. */
    private void upgrade(HearthCli current) throws IOException {
        if (Lab.isOffline()) {
            Path releases = directory.resolve("next-releases.yaml");
            NextMinorRelease.publish(releases, "1.34-1.37");
            current.useReleasesFile(releases);
        }
        current.run("upgrade").assertSuccess().report("upgrade");
        if (Lab.isOffline()) {
            assertTrue(Lab.ssh("node1", "k3s --version").contains(NextMinorRelease.K3S_VERSION));
            current.kubectl().run("-n", "kube-system", "get", "configmap", NextMinorRelease.ADDED_CONFIG_MAP);
        }
    }

    private HearthCli prepare() throws IOException {
        Lab.requireOffline("its Git host");
        return FullPlatformFixture.prepare(directory, 3);
    }

    private static void build(HearthCli released) throws IOException {
        released.run("apply").assertSuccess().report("build with the earlier release");
        FullPlatformFixture.assertWorking(released);
        released.kubectl().awaitPodsReady();
    }

    /** Asserts that the cluster is healthy, and that the first apply makes the documented changes and no others. */
    private static void assertTakesOver(HearthCli current, String additionalChange) throws IOException {
        current.run("status").assertHealthy();
        String certificate = servedCertificate(current);
        CommandResult update = current.run("apply").assertSuccess();
        update.report("apply with the current version");
        Set<String> changed = new HashSet<>(update.changedSteps());
        // Whether a replica has to move depends on the scheduler.
        changed.removeAll(Set.of("cluster/spread-coredns", "cluster/spread-traefik"));
        // These steps only wait, if the restarted components are not ready yet.
        changed.removeAll(Set.of(
                "cluster/vip",
                "cluster/vip-interfaces",
                "cluster/verify",
                "cluster/cert-manager-webhook",
                "cluster/metallb-webhook",
                "cluster/traefik-address",
                "cluster/https",
                "cluster/hand-over",
                "cluster/health"));
        Set<String> expected = new HashSet<>(DOCUMENTED_CHANGES);
        expected.add(additionalChange);
        assertEquals(expected, changed, update.output());
        assertEquals(certificate, servedCertificate(current), "the certificate is not issued again");
        current.kubectl().awaitApplicationsSynced();
        String gitHead = SimulatedInternet.gitHead();

        current.run("apply").assertNoChanges();
        current.run("status", "--steps").assertHealthy();

        assertEquals(gitHead, SimulatedInternet.gitHead(), "a second apply may push no commit");
        FullPlatformFixture.assertWorking(current);
    }

    private static String servedCertificate(HearthCli hearth) {
        return hearth.kubectl()
                .run("-n", "traefik", "get", "secret", "wildcard-tls", "-o", "jsonpath={.data.tls\\.crt}");
    }
}

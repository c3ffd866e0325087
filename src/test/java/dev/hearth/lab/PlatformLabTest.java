// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Maintains a cluster with every component. The tests run in order, each on the state that the previous one left. */
@Tag("lab")
@ExtendWith(SaveNodeLogs.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PlatformLabTest {
    @TempDir
    static Path directory;

    private static HearthCli hearth;
    private static Kubectl kubectl;

    @BeforeAll
    static void openCluster() throws IOException {
        Lab.requireOffline("its ACME servers, Route 53 API and Git host");
        hearth = SharedCluster.PLATFORM.open();
        kubectl = hearth.kubectl();
    }

    @Test
    @Order(1)
    void recreatesOnlyTheDeletedObject() {
        // Connect to a server directly. The VIP disappears with the DaemonSet, while kubectl is still waiting for the
        // deletion.
        kubectl.run("--server=https://192.168.5.11:6443", "-n", "kube-system", "delete", "daemonset", "kube-vip-ds");
        assertEquals(
                List.of("cluster/kube-vip"), hearth.run("apply").assertSuccess().changedSteps());
    }

    /** Simulates a cluster that is eighty days old and whose DNS credential has lost its permissions. */
    @Test
    @Order(2)
    void reportsStuckRenewalAndRetriesOnceCredentialWorks() throws IOException {
        kubectl.awaitCertificatesReady();
        List<String> permissions = SimulatedInternet.setRoute53Permissions(List.of());
        try {
            backdateWildcardCertificate();
            Lab.report(
                    "detect a stuck renewal",
                    Lab.await(
                            "status to report a degraded cluster",
                            () -> hearth.run("status").exitCode() == 1));
            hearth.run("status").assertOutputContains("\"certificate-ends\":");
            assertEquals("401", dashboardStatus(), "the old certificate must still be served");
            CommandResult refused = hearth.run("apply");
            assertEquals(List.of("dns-credential-forbidden"), refused.failureCodes(), refused.output());
        } finally {
            SimulatedInternet.setRoute53Permissions(permissions);
        }
        hearth.run("apply").assertSuccess().report("renew the certificate");
        Instant expiry = Instant.parse(wildcardCertificate("{.status.notAfter}"));
        assertTrue(expiry.isAfter(Instant.now().plus(Duration.ofDays(89))), () -> wildcardCertificate("{.status}"));
        assertEquals("401", dashboardStatus());
    }

    @Test
    @Order(3)
    void failoverDrillMovesVip() {
        System.out.println("lab: drill: " + hearth.run("drill").assertSuccess().evidence("cluster/failover"));
    }

    /** Existing SealedSecrets stay valid, because the controller decrypts with both keys. */
    @Test
    @Order(4)
    void addsSealingKeyAndUpdatesRecoveryKit() {
        CommandResult result = hearth.run("repair", "--new-sealing-key").assertSuccess();
        result.report("add a sealing key (" + result.evidence("cluster/sealing-key") + ")");
        hearth.run("apply").assertNoChanges();
    }

    @Test
    @Order(5)
    void removesDeadServerOnlyAfterConfirmationAndAcceptedVolumeLoss() throws IOException {
        Path volume = Files.writeString(directory.resolve("volume.yaml"), """
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: pvc-lab}
                spec:
                  capacity: {storage: 1Gi}
                  accessModes: [ReadWriteOnce]
                  hostPath: {path: /var/lib/rancher/k3s/storage/pvc-lab}
                  nodeAffinity:
                    required:
                      nodeSelectorTerms:
                        - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node3]}]
                """);
        kubectl.run("apply", "-f", volume.toString());
        Lab.run("cut", "node3");
        hearth.run("remove-node", "node3").assertExitCode(3);
        hearth.run("remove-node", "node3", "--confirm", "node3")
                .assertExitCode(3)
                .assertOutputContains("removal-loses-volumes");
        // Going from 2 of 3 healthy members to 2 of 2 does not lower fault tolerance, so --accept-quorum is not needed.
        hearth.run("remove-node", "node3", "--confirm", "node3", "--accept-volume-loss")
                .assertSuccess()
                .report("remove a dead server");
        assertEquals(List.of("node1", "node2"), kubectl.nodeNames());
        Lab.await("the API server at the VIP", () -> Lab.isApiReachable(Lab.VIP));
    }

    @Test
    @Order(6)
    void addsReplacementServerWithoutRestartingAnything() throws IOException {
        Lab.run("replace", "node3");
        FullPlatformFixture.writePlan(hearth, 2);
        kubectl.awaitPodsReady();
        ServiceAndPodStartTimes before = ServiceAndPodStartTimes.of(kubectl, "node1", "node2");
        hearth.run(
                        "add-node",
                        "--name",
                        "node3",
                        "--host",
                        "192.168.5.13",
                        "--host-key",
                        "node3=" + Lab.hostKey("node3"))
                .assertSuccess()
                .report("add a third server");
        before.assertNotRestarted(ServiceAndPodStartTimes.of(kubectl, "node1", "node2"));
        hearth.run("apply").assertNoChanges();
    }

    /** Reissues Traefik's certificate from the same CA with ten days left, so that cert-manager tries to renew it. */
    private static void backdateWildcardCertificate() throws IOException {
        Path files = Files.createDirectory(directory.resolve("backdated"));
        Files.write(files.resolve("leaf.crt"), kubectl.secretValue("traefik", "wildcard-tls", "tls.crt"));
        Files.write(files.resolve("leaf.key"), kubectl.secretValue("traefik", "wildcard-tls", "tls.key"));
        // The management API of the lab's production ACME server (Pebble) provides its issuer's certificate and key.
        Files.writeString(
                files.resolve("issuer.crt"),
                Lab.run("exec", "curl", "-sSk", "https://127.0.0.1:15001/intermediates/0"));
        Files.writeString(
                files.resolve("issuer.key"),
                Lab.run("exec", "curl", "-sSk", "https://127.0.0.1:15001/intermediate-keys/0"));
        Lab.run(
                "exec",
                "sh",
                "-c",
                BackdatedCertificate.script(
                        files.resolve("leaf").toString(),
                        files.resolve("issuer").toString(),
                        Duration.ofDays(80),
                        Duration.ofDays(10)));
        String backdated = Base64.getEncoder().encodeToString(Files.readAllBytes(files.resolve("leaf.crt")));
        kubectl.run(
                "-n",
                "traefik",
                "patch",
                "secret",
                "wildcard-tls",
                "--type=merge",
                "-p",
                "{\"data\":{\"tls.crt\":\"" + backdated + "\"}}");
    }

    private static String wildcardCertificate(String template) {
        return kubectl.run("-n", "traefik", "get", "certificate", "wildcard", "-o", "jsonpath=" + template)
                .strip();
    }

    private static String dashboardStatus() {
        return FullPlatformFixture.httpStatus("traefik", "/dashboard/", SimulatedInternet.ACME_PRODUCTION_ROOT);
    }
}

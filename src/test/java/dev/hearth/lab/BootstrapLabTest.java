// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds, grows, maintains and repairs a control plane. The tests run in order, each on the state that the previous one
 * left.
 */
@Tag("lab")
@ExtendWith(SaveNodeLogs.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BootstrapLabTest {
    private static final List<String> NODES = List.of("node1", "node2", "node3");
    private static final String TLS = "/var/lib/rancher/k3s/server/tls/";

    @TempDir
    static Path directory;

    private static HearthCli hearth;
    private static Kubectl kubectl;

    @BeforeAll
    static void resetLab() throws IOException {
        Lab.resetNodes(3);
        hearth = HearthCli.in(directory);
        kubectl = hearth.kubectl();
    }

    @Test
    @Order(0)
    void refusesToStartWhenVipIsLeftOnNode() throws IOException {
        Lab.ssh("node2", "ip addr add " + Lab.VIP + "/32 dev eth0");
        hearth.plan().writeControlPlane(2);
        CommandResult result = hearth.run("apply").assertExitCode(3);
        result.assertOutputContains("ip addr del " + Lab.VIP + "/32 dev eth0");
        assertEquals(List.of(), result.changedSteps());
    }

    @Test
    @Order(1)
    void removesLeftoverVipAndResumesAfterBeingKilledDuringJoin() throws Exception {
        hearth.plan().append("mend: [node2/old.vip]\n");
        RunningCommand apply = hearth.start("apply");
        assertTrue(apply.awaitStep("node2/mend-old-vip"), apply::output);
        assertTrue(apply.awaitStep("node2/join-server"), apply::output);
        apply.kill();
        hearth.run("apply").assertSuccess();
        kubectl.awaitHealthyServers(2);
        Lab.await("the API server at the VIP", () -> Lab.isApiReachable(Lab.VIP));
        assertTrue(Files.readString(kubectl.kubeconfig()).contains("https://" + Lab.VIP + ":6443"));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(kubectl.kubeconfig())));
    }

    @Test
    @Order(2)
    void addsServerFromPlanWithoutRestartingAnything() throws IOException {
        ServiceAndPodStartTimes before = ServiceAndPodStartTimes.of(kubectl, "node1", "node2");
        hearth.plan().writeControlPlane(3);
        hearth.run("apply").assertSuccess().report("add a third server");
        kubectl.awaitHealthyServers(3);
        before.assertNotRestarted(ServiceAndPodStartTimes.of(kubectl, "node1", "node2"));
    }

    @Test
    @Order(3)
    void secondApplyChangesNothing() {
        hearth.run("apply").assertNoChanges().report("second apply");
        hearth.run("status").assertHealthy();
        hearth.run("status", "--steps").assertHealthy();
    }

    /** Simulates a cluster that is eleven months old. k3s renews its certificates when it restarts. */
    @Test
    @Order(4)
    void restartsOnlyTheServerWhoseCertificatesExpireSoon() {
        Lab.ssh(
                "node2",
                BackdatedCertificate.script(
                        TLS + "client-admin", TLS + "client-ca", Duration.ofDays(335), Duration.ofDays(30)));
        Map<String, String> before = k3sInvocations();
        CommandResult result = hearth.run("apply").assertSuccess();
        assertEquals(List.of("node2/reload"), result.changedSteps(), result.output());
        Map<String, String> after = k3sInvocations();
        assertNotEquals(before.remove("node2"), after.remove("node2"));
        assertEquals(before, after);
        Lab.ssh(
                "node2",
                "openssl x509 -noout -checkend " + Duration.ofDays(360).toSeconds() + " -in " + TLS
                        + "client-admin.crt");
        result.report("renew one server's certificates");
    }

    /** Fetching a new kubeconfig needs SSH, so {@code status} has to verify host keys here. */
    @Test
    @Order(5)
    void statusReplacesExpiredKubeconfig() throws IOException {
        String copy =
                "set -eu; cp " + TLS + "client-admin.crt /run/old.crt; cp " + TLS + "client-admin.key /run/old.key\n";
        String backdate =
                BackdatedCertificate.script("/run/old", TLS + "client-ca", Duration.ofDays(366), Duration.ofDays(-1));
        String expired = Lab.ssh("node1", copy + backdate + "base64 -w0 /run/old.crt; rm /run/old.*")
                .strip();
        String kubeconfig = Files.readString(kubectl.kubeconfig());
        Files.writeString(
                kubectl.kubeconfig(),
                kubeconfig.replaceFirst("client-certificate-data: .*", "client-certificate-data: " + expired));
        hearth.forgetHostKeys();
        hearth.run("status", "--accept-new-host-keys").assertSuccess();
        assertEquals(kubeconfig, Files.readString(kubectl.kubeconfig()));
    }

    @Test
    @Order(6)
    void vipFailsOverAndStatusNamesEachOutage() {
        String holder = kubectl.run(
                        "-n", "kube-system", "get", "lease", "plndr-cp-lock", "-o", "jsonpath={.spec.holderIdentity}")
                .strip();
        Lab.run("cut", holder);
        Lab.report("VIP failover", Lab.await("the VIP to move away from " + holder, () -> Lab.isApiReachable(Lab.VIP)));
        assertStatusNames("one dead node", holder);

        List<String> others =
                NODES.stream().filter(node -> !node.equals(holder)).toList();
        Lab.run("cut", others.getFirst());
        assertStatusNames("lost quorum", "quorum");
        Lab.run("cut", others.getLast());
        assertStatusNames("all nodes off", "unreachable");

        NODES.forEach(node -> Lab.run("boot", node));
        kubectl.awaitHealthyServers(3);
    }

    /**
     * First one server loses the VIP from its TLS SANs and re-enables ServiceLB. Then another is replaced by an empty
     * machine.
     */
    @Test
    @Order(7)
    void repairsDriftAndReplacedServerWithoutTouchingUserObjects() {
        kubectl.run("create", "namespace", "user");
        kubectl.run("-n", "user", "create", "configmap", "kept", "--from-literal=a=b");
        String userObject = kubectl.run("-n", "user", "get", "configmap", "kept", "-o", "yaml");

        Lab.ssh(
                "node2",
                "sed -i 's/^.*192.168.5.200.*$//; /servicelb/d' /etc/rancher/k3s/config.yaml"
                        + " && systemctl restart k3s");
        kubectl.awaitHealthyServers(3);
        assertRepairs();

        Lab.run("replace", "node3");
        kubectl.awaitHealthyServers(2);
        hearth.run("repair").assertExitCode(3).assertOutputContains("ssh-host-key-changed");
        assertRepairs("--host-key", "node3=" + Lab.hostKey("node3"));
        assertEquals(userObject, kubectl.run("-n", "user", "get", "configmap", "kept", "-o", "yaml"));
    }

    private static void assertStatusNames(String outage, String text) {
        CommandResult status = hearth.run("status");
        Lab.report("status with " + outage, status.seconds());
        assertNotEquals(0, status.exitCode(), status.output());
        status.assertOutputContains(text);
    }

    private static void assertRepairs(String... options) {
        CommandResult result = hearth.run("repair", options).assertSuccess();
        assertFalse(result.changedSteps().isEmpty(), result.output());
        assertEquals(NODES, kubectl.healthyServers());
        assertEquals(
                "",
                kubectl.run(
                        "-n",
                        "kube-system",
                        "get",
                        "daemonsets",
                        "-l",
                        "svccontroller.k3s.cattle.io/svcname",
                        "-o",
                        "name"));
        hearth.run("status", "--steps").assertSuccess();
    }

    /** Returns, for each node, a value that changes whenever k3s restarts. */
    private static Map<String, String> k3sInvocations() {
        Map<String, String> invocations = new TreeMap<>();
        for (String node : NODES) {
            invocations.put(node, Lab.ssh(node, "systemctl show -p ActiveEnterTimestampMonotonic,InvocationID k3s"));
        }
        return invocations;
    }
}

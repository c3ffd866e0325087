// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.k3s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.port.LocalNetwork;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Covers how the step detects that k3s runs with settings other than those in its files. */
class ReloadK3sStepTest {
    private static final String PLANNED_FLAGS =
            "\"server\",\"--node-name\",\"node1\",\"--node-ip\",\"192.168.5.11\",\"--flannel-iface\",\"eth0\",\"--write-kubeconfig-mode\",\"0600\","
                    + "\"--tls-san\",\"192.168.5.200\",\"--tls-san\",\"192.168.5.11,192.168.5.99\",\"--disable\",\"traefik\",\"--disable\",\"servicelb\","
                    + "\"--etcd-arg\",\"heartbeat-interval=100\",\"--etcd-arg\",\"election-timeout=1000\",\"--cluster-init\",\"true\",\"--token\",\"********\"";
    private final FakeControlPlane fake = new FakeControlPlane();
    private final NodeSpec node1 = FakeControlPlane.spec().nodes().getFirst();

    @BeforeEach
    void setUpRunningServer() throws Exception {
        fake.withFacts(1, "old.config=home\nold.data=server\n");
        setProcess("");
        setNodeArguments(PLANNED_FLAGS);
        fake.apiResponse = Optional.of(
                new LocalNetwork.ApiPingResult(true, List.of("192.168.5.200", "192.168.5.11"), FakeControlPlane.CA));
    }

    private void setProcess(String extraLines) {
        fake.responses.put(
                "k3s-process k3s",
                "survey=1\nstarted=1000\nwritten=900 /etc/rancher/k3s/config.yaml\n" + extraLines
                        + "exec={ path=/usr/local/bin/k3s ; argv[]=/usr/local/bin/k3s server ; ignore_errors=no }\nunit=/etc/systemd/system/k3s.service\nend=ok\n");
    }

    private void setNodeArguments(String json) {
        ObjectRef ref = new ObjectRef("v1", "Node", "", "node1");
        fake.objects.objects.put(
                ref,
                new LiveObject(
                        ref,
                        Map.of(
                                "metadata",
                                Map.of(
                                        "name",
                                        "node1",
                                        "annotations",
                                        json.isEmpty() ? Map.of() : Map.of("k3s.io/node-args", "[" + json + "]")))));
    }

    private ProbeResult probe() throws Exception {
        return new ReloadK3sStep(FakeControlPlane.spec(), node1, fake.ports()).probe(fake);
    }

    @Test
    void acceptsReorderedFlagsAndExtraSans() throws Exception {
        assertInstanceOf(ProbeResult.Satisfied.class, probe());
    }

    @Test
    void reportsAddedOrMissingFlagAsDrift() throws Exception {
        setNodeArguments(PLANNED_FLAGS + ",\"--disable-network-policy\",\"true\"");
        assertEquals(
                "runs with another disable-network-policy",
                assertInstanceOf(ProbeResult.Drifted.class, probe()).reason());
        setNodeArguments(PLANNED_FLAGS.replace(",\"--disable\",\"servicelb\"", ""));
        assertEquals(
                "runs with another disable",
                assertInstanceOf(ProbeResult.Drifted.class, probe()).reason());
    }

    @Test
    void usesTimestampsWithoutNodeAnnotation() throws Exception {
        setNodeArguments("");
        assertInstanceOf(ProbeResult.Satisfied.class, probe());
        setProcess("written=1001 /etc/rancher/k3s/config.yaml\n");
        assertEquals(
                "/etc/rancher/k3s/config.yaml is newer than the process",
                assertInstanceOf(ProbeResult.Drifted.class, probe()).reason());
    }

    @Test
    void reportsMissingVipSanAsDrift() throws Exception {
        fake.apiResponse =
                Optional.of(new LocalNetwork.ApiPingResult(true, List.of("192.168.5.11"), FakeControlPlane.CA));
        assertEquals(
                "certificate without 192.168.5.200",
                assertInstanceOf(ProbeResult.Drifted.class, probe()).reason());
    }

    @Test
    void allowsAdditiveOverridesAndReportsConflicts() throws Exception {
        String path = "/etc/rancher/k3s/config.yaml.d/a.yaml";
        setProcess("drop=" + path + "\n");
        fake.responses.put("read-file " + path, "disable+:\n  - metrics-server\nnode-label: [a=b]\n");
        setNodeArguments(PLANNED_FLAGS + ",\"--disable\",\"metrics-server\",\"--node-label\",\"a=b\"");
        assertInstanceOf(ProbeResult.Satisfied.class, probe());
        setNodeArguments(
                PLANNED_FLAGS.replace(",\"--disable\",\"servicelb\"", "") + ",\"--disable\",\"metrics-server\"");
        assertInstanceOf(ProbeResult.Drifted.class, probe(), "what adds to a list does not hide what is missing in it");
        fake.responses.put("read-file " + path, "# mine\ndisable:\n  - traefik\n");
        ProbeResult.Impossible conflict = assertInstanceOf(ProbeResult.Impossible.class, probe());
        assertEquals(ProblemCode.K3S_SETTING_FOREIGN, conflict.problem().code());
        assertEquals(
                Map.of("node", "node1", "place", path + ":2", "found", "disable"),
                conflict.problem().args());
        setProcess("env=/root/other.yaml\n");
        assertEquals(
                "K3S_CONFIG_FILE=/root/other.yaml",
                assertInstanceOf(ProbeResult.Impossible.class, probe())
                        .problem()
                        .args()
                        .get("found"));
    }
}

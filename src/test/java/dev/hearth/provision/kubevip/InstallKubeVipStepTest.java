// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.kubevip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.PreflightDecisions;
import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Releases;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.manifest.KubeVipManifests;
import dev.hearth.manifest.KubeVipSettings;
import dev.hearth.manifest.YamlDocuments;
import dev.hearth.node.NodeFacts;
import dev.hearth.port.KubernetesApi;
import dev.hearth.provision.context.OutputKeys;
import dev.hearth.provision.k3s.FakeControlPlane;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Covers creating and repairing kube-vip's objects, and leaving foreign ones alone. */
class InstallKubeVipStepTest {
    private static final Releases.KubeVip RELEASE = new Releases.KubeVip("v1.0.0", "ghcr.io/kube-vip/kube-vip:v1.0.0");
    private final FakeControlPlane fake = new FakeControlPlane();

    @BeforeEach
    void setUpServers() throws Exception {
        fake.withFacts(1, "").withFacts(2, "").withFacts(3, "");
    }

    private InstallKubeVipStep step() {
        return new InstallKubeVipStep(FakeControlPlane.spec(), RELEASE, fake.ports());
    }

    @Test
    void neverOverwritesForeignObject() throws Exception {
        fake.comparisons.put("DaemonSet", KubernetesApi.ApplyState.FOREIGN);
        fake.comparisons.put("ServiceAccount", KubernetesApi.ApplyState.ABSENT);
        ProbeResult.Impossible blocked = assertInstanceOf(ProbeResult.Impossible.class, step().probe(fake));
        assertEquals(ProblemCode.OBJECT_FOREIGN, blocked.problem().code());
        assertTrue(
                String.valueOf(blocked.problem().args().get("object")).contains("kube-vip"),
                blocked.problem().args().toString());
    }

    @Test
    void createsMissingObjectsAndReportsDrift() throws Exception {
        fake.comparisons.put("DaemonSet", KubernetesApi.ApplyState.ABSENT);
        assertEquals(
                List.of(PlannedChange.Verb.CREATE),
                assertInstanceOf(ProbeResult.Needed.class, step().probe(fake)).changes().stream()
                        .map(PlannedChange::verb)
                        .toList());
        fake.comparisons.put("DaemonSet", KubernetesApi.ApplyState.DIFFERENT);
        assertEquals(
                List.of(PlannedChange.Verb.CHANGE),
                assertInstanceOf(ProbeResult.Drifted.class, step().probe(fake)).repair().stream()
                        .map(PlannedChange::verb)
                        .toList());
        fake.comparisons.clear();
        assertInstanceOf(ProbeResult.Satisfied.class, step().probe(fake));
    }

    /** Another computer performed the upgrade. */
    @Test
    void doesNotDowngradeKubeVip() throws Exception {
        fake.comparisons.put("DaemonSet", KubernetesApi.ApplyState.DIFFERENT);
        for (String running : List.of("v1.0.0", "v0.9.9", "v1.0.1")) {
            fake.objects.put(KubeVipManifests.manifests(
                            Ipv4.of("192.168.5.200"),
                            null,
                            new Releases.KubeVip(running, "ghcr.io/kube-vip/kube-vip:" + running),
                            KubeVipSettings.DEFAULT)
                    .getLast());
            ProbeResult found = step().probe(fake);
            if (running.equals("v1.0.1")) {
                assertEquals(
                        "runs v1.0.1, planned v1.0.0",
                        assertInstanceOf(ProbeResult.Satisfied.class, found).evidence());
            } else {
                assertInstanceOf(ProbeResult.Drifted.class, found);
            }
        }
    }

    @Test
    void firstApplyFailsWhenVipIsInUse() {
        fake.responses.put("neighbour 192.168.5.200", "b8:27:eb:99:00:aa\n");
        assertEquals(
                ProblemCode.VIP_TAKEN,
                assertThrows(ProblemException.class, () -> step().apply(fake))
                        .problem()
                        .code());
        assertEquals(List.of(), fake.appliedKinds);
    }

    @Test
    void ignoresConflictAcceptedByUser() throws Exception {
        fake.responses.put("neighbour 192.168.5.200", "b8:27:eb:99:00:aa\n");
        PreflightDecisions decisions = PreflightDecisions.NONE.toggleAccepted(List.of("lan/192.168.5.200"), true);
        new InstallKubeVipStep(FakeControlPlane.spec().withDecisions(decisions), RELEASE, fake.ports()).apply(fake);
        assertTrue(fake.appliedKinds.contains("DaemonSet"), fake.appliedKinds.toString());
    }

    @Test
    void ignoresOwnServerThatStillHoldsVip() throws Exception {
        fake.responses.put("neighbour 192.168.5.200", "b8:27:eb:99:00:aa\n");
        fake.withFacts(2, "net.link=eth0 b8:27:eb:99:00:aa\n");
        step().apply(fake);
        assertTrue(fake.appliedKinds.contains("DaemonSet"), fake.appliedKinds.toString());
    }

    @Test
    void laterApplyIgnoresOwnAnnouncement() throws Exception {
        putKubeVip("192.168.5.200", "eth0");
        fake.responses.put("neighbour 192.168.5.200", "b8:27:eb:99:00:aa\n");
        step().apply(fake);
        assertTrue(fake.appliedKinds.contains("DaemonSet"), fake.appliedKinds.toString());
    }

    @Test
    void checksChangedVipForConflict() throws Exception {
        putKubeVip("192.168.5.199", "eth0");
        fake.responses.put("neighbour 192.168.5.200", "b8:27:eb:99:00:aa\n");
        assertEquals(
                ProblemCode.VIP_TAKEN,
                assertThrows(ProblemException.class, () -> step().apply(fake))
                        .problem()
                        .code());
        assertEquals(List.of(), fake.appliedKinds);
    }

    /** If no interface is named, kube-vip uses that of the default route at startup. */
    @ParameterizedTest
    @CsvSource({"eth0,eth0,", "eth0,wlan0,eth0", "enp1s0,enp1s0,"})
    void namesInterfaceOnlyWhenDefaultRouteDiffers(
            String thirdInterface, String route, @Nullable String expectedInterface) throws Exception {
        fake.withFacts(1, "net.route=default 192.168.5.1 eth0\n").withFacts(2, "net.route=default 192.168.5.1 eth0\n");
        setThirdServerFacts(thirdInterface, "net.route=default 192.168.5.1 " + route + "\n");
        assertEquals(expectedInterface, appliedInterface());
    }

    /** Changing the setting for one joining server would restart kube-vip on all of them. */
    @ParameterizedTest
    @CsvSource({"eth0,eth0,eth0,eth0", "eth0,enp1s0,enp1s0,", ",eth0,eth0,", ",enp1s0,enp1s0,", ",eth0,wlan0,eth0"})
    void keepsInterfaceSettingWhileValid(
            @Nullable String currentInterface, String thirdInterface, String route, @Nullable String expectedInterface)
            throws Exception {
        putKubeVip("192.168.5.200", currentInterface);
        fake.withFacts(1, "net.route=default 192.168.5.1 eth0\n").withFacts(2, "net.route=default 192.168.5.1 eth0\n");
        setThirdServerFacts(thirdInterface, "net.route=default 192.168.5.1 " + route + "\n");
        assertEquals(expectedInterface, appliedInterface());
    }

    /** There may be several default routes: Wi-Fi next to Ethernet, or a DHCP lease that is being renewed. */
    @Test
    void usesOnlyFirstDefaultRoute() throws Exception {
        putKubeVip("192.168.5.200", null);
        fake.withFacts(1, "net.route=default 192.168.5.1 eth0\n")
                .withFacts(2, "net.route=default 192.168.5.1 eth0\nnet.route=default 192.168.5.1 wlan0\n")
                .withFacts(3, "");
        assertNull(appliedInterface());
        fake.withFacts(2, "net.route=default 192.168.5.1 wlan0\nnet.route=default 192.168.5.1 eth0\n");
        assertEquals("eth0", appliedInterface());
    }

    private void setThirdServerFacts(String networkInterface, String lines) throws Exception {
        fake.with(
                OutputKeys.facts("node3"),
                NodeFacts.parse(
                        "node3",
                        "survey=1\nos.machine=x86_64\nnet.address=" + networkInterface + " 192.168.5.13/24 static\n"
                                + lines + "end=ok\n"));
    }

    /** An etcd election must finish before the lease expires. */
    @Test
    void leaseOutlastsEtcdElection() throws Exception {
        assertEquals("5", appliedSetting("vip_leaseduration"));
        fake.withFacts(1, "old.data=server\nold.election=5000\n");
        assertEquals("15", appliedSetting("vip_leaseduration"));
    }

    /** Applies the step and returns the configured interface. */
    private @Nullable String appliedInterface() throws Exception {
        return appliedSetting("vip_interface");
    }

    private @Nullable String appliedSetting(String setting) throws Exception {
        step().apply(fake);
        LiveObject container = new LiveObject(
                        LiveKubeVip.DAEMON_SET, YamlDocuments.mutableContent(fake.manifests.getLast()))
                .items("spec", "template", "spec", "containers")
                .getFirst();
        return LiveKubeVip.findEnv(container, setting).orElse(null);
    }

    private void putKubeVip(String vip, @Nullable String networkInterface) {
        fake.objects.put(KubeVipManifests.manifests(Ipv4.of(vip), networkInterface, RELEASE, KubeVipSettings.DEFAULT)
                .getLast());
    }

    /** Each request to that VIP takes three seconds to time out, and this step makes seven. */
    @Test
    void skipsVipThatNoServerHolds() throws Exception {
        fake.unreachable.add("192.168.5.200");
        step().apply(fake);
        assertEquals(
                List.of("192.168.5.11"),
                fake.openedAddresses.stream().distinct().toList());
    }

    /** The VIP moves when a server fails, but the server's own IP address does not. */
    @Test
    void triesVipFirstWhenServerHoldsIt() throws Exception {
        fake.withFacts(2, "net.address=eth0 192.168.5.200/32 static\n");
        step().probe(fake);
        assertEquals(
                List.of("192.168.5.200"),
                fake.openedAddresses.stream().distinct().toList());
    }

    @Test
    void fallsBackWhenServerIsOffline() throws Exception {
        fake.unreachable.add("192.168.5.200");
        fake.unreachable.add("192.168.5.11");
        assertInstanceOf(ProbeResult.Satisfied.class, step().probe(fake));
        fake.unreachable.add("192.168.5.12");
        fake.unreachable.add("192.168.5.13");
        assertEquals(
                ProblemCode.API_UNREACHABLE,
                assertThrows(ProblemException.class, () -> step().probe(fake))
                        .problem()
                        .code());
        assertFalse(fake.appliedKinds.contains("DaemonSet"));
    }
}

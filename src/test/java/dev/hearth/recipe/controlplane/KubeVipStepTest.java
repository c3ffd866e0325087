// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.controlplane;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.Decisions;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Releases;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.Probe;
import dev.hearth.manifest.Documents;
import dev.hearth.manifest.KubeVip;
import dev.hearth.manifest.KubeVipSettings;
import dev.hearth.node.NodeFacts;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.LiveObject;
import dev.hearth.recipe.shared.Keys;
import dev.hearth.recipe.shared.LiveKubeVip;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** kube-vip's objects: made, repaired, or left alone because they are somebody else's. */
class KubeVipStepTest {
    private static final Releases.KubeVip RELEASE = new Releases.KubeVip("v1.0.0", "ghcr.io/kube-vip/kube-vip:v1.0.0");
    private final Played world = new Played();

    @BeforeEach
    void servers() throws Exception {
        world.facts(1, "").facts(2, "").facts(3, "");
    }

    private KubeVipStep step() {
        return new KubeVipStep(Played.spec(), RELEASE, world.ports());
    }

    @Test
    void anObjectOfSomebodyElseIsNeverOverwritten() throws Exception {
        world.compared.put("DaemonSet", ClusterApi.Applied.FOREIGN);
        world.compared.put("ServiceAccount", ClusterApi.Applied.ABSENT);
        Probe.Impossible refused = assertInstanceOf(Probe.Impossible.class, step().probe(world));
        assertEquals(ProblemCode.OBJECT_FOREIGN, refused.problem().code());
        assertTrue(
                String.valueOf(refused.problem().args().get("object")).contains("kube-vip"),
                refused.problem().args().toString());
    }

    @Test
    void whatIsAbsentIsMadeAndWhatDiffersIsADrift() throws Exception {
        world.compared.put("DaemonSet", ClusterApi.Applied.ABSENT);
        assertEquals(
                List.of(Change.Verb.CREATE),
                assertInstanceOf(Probe.Needed.class, step().probe(world)).changes().stream()
                        .map(Change::verb)
                        .toList());
        world.compared.put("DaemonSet", ClusterApi.Applied.DIFFERENT);
        assertEquals(
                List.of(Change.Verb.CHANGE),
                assertInstanceOf(Probe.Drifted.class, step().probe(world)).repair().stream()
                        .map(Change::verb)
                        .toList());
        world.compared.clear();
        assertInstanceOf(Probe.Satisfied.class, step().probe(world));
    }

    /** By another computer. */
    @Test
    void anUpgradedKubeVipIsNotTakenBack() throws Exception {
        world.compared.put("DaemonSet", ClusterApi.Applied.DIFFERENT);
        for (String running : List.of("v1.0.0", "v0.9.9", "v1.0.1")) {
            world.objects.put(KubeVip.manifests(
                            Ipv4.of("192.168.5.200"),
                            null,
                            new Releases.KubeVip(running, "ghcr.io/kube-vip/kube-vip:" + running),
                            KubeVipSettings.DEFAULT)
                    .getLast());
            Probe found = step().probe(world);
            if (running.equals("v1.0.1")) {
                assertEquals(
                        "runs v1.0.1, planned v1.0.0",
                        assertInstanceOf(Probe.Satisfied.class, found).evidence());
            } else {
                assertInstanceOf(Probe.Drifted.class, found);
            }
        }
    }

    @Test
    void theFirstApplyRefusesAnAddressThatSomebodyHas() {
        world.answers.put("neighbour 192.168.5.200", "b8:27:eb:99:00:aa\n");
        assertEquals(
                ProblemCode.VIP_TAKEN,
                assertThrows(ProblemException.class, () -> step().act(world))
                        .problem()
                        .code());
        assertEquals(List.of(), world.applied);
    }

    @Test
    void aMachineThatTheUserCallsTheirsStopsNothing() throws Exception {
        world.answers.put("neighbour 192.168.5.200", "b8:27:eb:99:00:aa\n");
        Decisions known = Decisions.NONE.accept(List.of("lan/192.168.5.200"), true);
        new KubeVipStep(Played.spec().withDecisions(known), RELEASE, world.ports()).act(world);
        assertTrue(world.applied.contains("DaemonSet"), world.applied.toString());
    }

    @Test
    void aServerThatStillHasTheAddressOfADeletedKubeVipIsNoOther() throws Exception {
        world.answers.put("neighbour 192.168.5.200", "b8:27:eb:99:00:aa\n");
        world.facts(2, "net.link=eth0 b8:27:eb:99:00:aa\n");
        step().act(world);
        assertTrue(world.applied.contains("DaemonSet"), world.applied.toString());
    }

    @Test
    void laterApplyDoesNotTakeItsOwnAnnouncementForAnother() throws Exception {
        stands("192.168.5.200", "eth0");
        world.answers.put("neighbour 192.168.5.200", "b8:27:eb:99:00:aa\n");
        step().act(world);
        assertTrue(world.applied.contains("DaemonSet"), world.applied.toString());
    }

    @Test
    void aNewAddressIsAskedForThoughKubeVipStands() throws Exception {
        stands("192.168.5.199", "eth0");
        world.answers.put("neighbour 192.168.5.200", "b8:27:eb:99:00:aa\n");
        assertEquals(
                ProblemCode.VIP_TAKEN,
                assertThrows(ProblemException.class, () -> step().act(world))
                        .problem()
                        .code());
        assertEquals(List.of(), world.applied);
    }

    /** kube-vip takes the interface of the default route when it starts and none is named. */
    @ParameterizedTest
    @CsvSource({"eth0,eth0,", "eth0,wlan0,eth0", "enp1s0,enp1s0,"})
    void aNewClusterNamesTheInterfaceOnlyWhereTheDefaultRouteIsAnother(
            String third, String route, @Nullable String named) throws Exception {
        world.facts(1, "net.route=default 192.168.5.1 eth0\n").facts(2, "net.route=default 192.168.5.1 eth0\n");
        third(third, "net.route=default 192.168.5.1 " + route + "\n");
        assertEquals(named, applied());
    }

    /** Another one would end kube-vip on all servers, for a server that joins. */
    @ParameterizedTest
    @CsvSource({"eth0,eth0,eth0,eth0", "eth0,enp1s0,enp1s0,", ",eth0,eth0,", ",enp1s0,enp1s0,", ",eth0,wlan0,eth0"})
    void whatStandsIsKeptAsLongAsItFits(@Nullable String there, String third, String route, @Nullable String named)
            throws Exception {
        stands("192.168.5.200", there);
        world.facts(1, "net.route=default 192.168.5.1 eth0\n").facts(2, "net.route=default 192.168.5.1 eth0\n");
        third(third, "net.route=default 192.168.5.1 " + route + "\n");
        assertEquals(named, applied());
    }

    /** Wi-Fi beside the cable, or a lease that is just renewed. */
    @Test
    void onlyTheFirstDefaultRouteCounts() throws Exception {
        stands("192.168.5.200", null);
        world.facts(1, "net.route=default 192.168.5.1 eth0\n")
                .facts(2, "net.route=default 192.168.5.1 eth0\nnet.route=default 192.168.5.1 wlan0\n")
                .facts(3, "");
        assertNull(applied());
        world.facts(2, "net.route=default 192.168.5.1 wlan0\nnet.route=default 192.168.5.1 eth0\n");
        assertEquals("eth0", applied());
    }

    private void third(String networkInterface, String lines) throws Exception {
        world.with(
                Keys.facts("node3"),
                NodeFacts.parse(
                        "node3",
                        "survey=1\nos.machine=x86_64\nnet.address=" + networkInterface + " 192.168.5.13/24 static\n"
                                + lines + "end=ok\n"));
    }

    /** An election must be over before the lease is. */
    @Test
    void theLeaseOutlastsAnElection() throws Exception {
        assertEquals("5", applied("vip_leaseduration"));
        world.facts(1, "old.data=server\nold.election=5000\n");
        assertEquals("15", applied("vip_leaseduration"));
    }

    /** The interface that is named. */
    private @Nullable String applied() throws Exception {
        return applied("vip_interface");
    }

    private @Nullable String applied(String setting) throws Exception {
        step().act(world);
        LiveObject container = new LiveObject(LiveKubeVip.DAEMON_SET, Documents.content(world.manifests.getLast()))
                .items("spec", "template", "spec", "containers")
                .getFirst();
        return LiveKubeVip.setting(container, setting).orElse(null);
    }

    private void stands(String vip, @Nullable String networkInterface) {
        world.objects.put(KubeVip.manifests(Ipv4.of(vip), networkInterface, RELEASE, KubeVipSettings.DEFAULT)
                .getLast());
    }

    /** Each question there is three seconds of silence, and this step has seven. */
    @Test
    void aSharedAddressThatNoServerHasIsNotWaitedFor() throws Exception {
        world.silent.add("192.168.5.200");
        step().act(world);
        assertEquals(List.of("192.168.5.11"), world.opened.stream().distinct().toList());
    }

    /** It moves when a server goes away, and that server's own address does not. */
    @Test
    void aSharedAddressThatAServerHasIsAskedFirst() throws Exception {
        world.facts(2, "net.address=eth0 192.168.5.200/32 static\n");
        step().probe(world);
        assertEquals(List.of("192.168.5.200"), world.opened.stream().distinct().toList());
    }

    @Test
    void aServerWithoutPowerIsNotAsked() throws Exception {
        world.silent.add("192.168.5.200");
        world.silent.add("192.168.5.11");
        assertInstanceOf(Probe.Satisfied.class, step().probe(world));
        world.silent.add("192.168.5.12");
        world.silent.add("192.168.5.13");
        assertEquals(
                ProblemCode.API_UNREACHABLE,
                assertThrows(ProblemException.class, () -> step().probe(world))
                        .problem()
                        .code());
        assertFalse(world.applied.contains("DaemonSet"));
    }
}

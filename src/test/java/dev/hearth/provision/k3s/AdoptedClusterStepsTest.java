// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.k3s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Arch;
import dev.hearth.domain.release.ReleaseFile;
import dev.hearth.domain.release.Releases;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.node.K3sConfig;
import dev.hearth.node.K3sFlags;
import dev.hearth.port.ArtifactRepository;
import dev.hearth.port.LocalNetwork;
import dev.hearth.provision.Components;
import dev.hearth.provision.component.Component;
import dev.hearth.provision.component.InstallContext;
import dev.hearth.provision.context.ExistingCluster;
import dev.hearth.provision.context.OutputKeys;
import dev.hearth.provision.k3s.config.AdoptedClusterRules;
import dev.hearth.provision.k3s.config.NodeConfigs;
import dev.hearth.simulator.SimulatorFixtures;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Covers two adopted servers and a third that joins them. */
class AdoptedClusterStepsTest {
    private final ClusterSpec spec = FakeControlPlane.spec(2);
    private final FakeControlPlane fake = new FakeControlPlane();

    @BeforeEach
    void setUpAdoptedCluster() throws Exception {
        fake.with(OutputKeys.EXISTING_CLUSTER, new ExistingCluster(spec.firstServer(), true));
        fake.withFacts(1, "old.unit=k3s active\nold.config=foreign\nold.data=server\n")
                .withFacts(2, "old.unit=k3s active\nold.config=foreign\nold.data=server\n")
                .withFacts(3, "");
    }

    @Test
    void plansOnlyProbesForAdoptedNodes() throws Exception {
        Plan plan = controlPlanePlan(spec);
        List<String> ids =
                plan.steps().stream().map(step -> step.info().id().value()).toList();
        for (String node : List.of("node1", "node2")) {
            assertEquals(
                    List.of(node + "/connect", node + "/facts", node + "/join-server"),
                    ids.stream().filter(id -> id.startsWith(node)).sorted().toList());
        }
        assertTrue(ids.contains("node3/config") && ids.contains("node3/install"), ids.toString());
        assertFalse(
                ids.contains("cluster/kube-vip") || ids.contains("cluster/service-lb"),
                "what announces the address is theirs");
    }

    @Test
    void joiningServerCopiesClusterSettings() {
        fake.with(
                OutputKeys.ADOPTED_SETTINGS,
                K3sFlags.ofArguments(List.of(
                        "server",
                        "--cluster-cidr",
                        "10.9.0.0/16",
                        "--disable",
                        "traefik",
                        "--secrets-encryption",
                        "true",
                        "--node-ip",
                        "192.168.5.11",
                        "--token",
                        "********",
                        "--tls-san",
                        "k3s.lan",
                        "--node-label",
                        "rack=cellar")));
        K3sConfig config = NodeConfigs.of(spec, spec.nodes().getLast(), fake);
        assertEquals("10.9.0.0/16", config.values().get("cluster-cidr"));
        assertEquals("traefik", config.values().get("disable"));
        assertEquals("true", config.values().get("secrets-encryption"));
        assertEquals("192.168.5.13", config.values().get("node-ip"));
        assertEquals("https://192.168.5.200:6443", config.values().get("server"));
        assertFalse(
                config.lists().containsKey("etcd-arg") || config.values().containsKey("node-label"), config.toString());
        assertTrue(config.lists().getOrDefault("tls-san", List.of()).contains("192.168.5.200"));
        assertFalse(config.values().getOrDefault("token", "").contains("*"));
    }

    /** Otherwise agents that join through it would be rejected. k3s requires the same value on all servers. */
    @Test
    void joiningServerCopiesAgentToken() {
        fake.with(OutputKeys.ADOPTED_SETTINGS, K3sFlags.none());
        assertFalse(
                NodeConfigs.of(spec, spec.nodes().getLast(), fake).values().containsKey("agent-token"),
                "theirs have none");
        fake.with(OutputKeys.AGENT_TOKEN, Secret.of("theirs"));
        assertEquals(
                "theirs",
                NodeConfigs.of(spec, spec.nodes().getLast(), fake).values().get("agent-token"));
    }

    @Test
    void reportsOfflineAdoptedNodeWithoutStartingIt() throws Exception {
        fake.members =
                List.of(FakeControlPlane.member("node1", true, true), FakeControlPlane.member("node2", false, true));
        assertInstanceOf(
                ProbeResult.Satisfied.class, new JoinNodeStep(spec, spec.nodes().getFirst(), fake.ports()).probe(fake));
        ProbeResult.Impossible offline = assertInstanceOf(
                ProbeResult.Impossible.class,
                new JoinNodeStep(spec, spec.nodes().get(1), fake.ports()).probe(fake));
        assertEquals(ProblemCode.ADOPTED_NODE_AWAY, offline.problem().code());
        fake.responses.put("unit-state k3s", FakeControlPlane.unitState("inactive"));
        assertEquals(
                ProblemCode.ADOPTED_NODE_AWAY,
                assertInstanceOf(
                                ProbeResult.Impossible.class,
                                new StartServerStep(spec, SimulatorFixtures.RELEASES, fake.ports()).probe(fake))
                        .problem()
                        .code());
        assertFalse(fake.commands.stream().anyMatch(command -> command.contains("start")), fake.commands.toString());
    }

    @Test
    void joiningNodeGetsRunningVersion() throws Exception {
        fake.responses.put("k3s-version /usr/local/bin/k3s", "v1.34.2+k3s1\n");
        Releases.K3s planned = releaseAt("https://github.com/k3s-io/k3s/releases/download/v1.36.3%2Bk3s1/");
        assertEquals(
                new ReleaseFile(
                        "k3s v1.34.2+k3s1 (amd64)",
                        "https://github.com/k3s-io/k3s/releases/download/v1.34.2%2Bk3s1/k3s",
                        null,
                        "https://github.com/k3s-io/k3s/releases/download/v1.34.2%2Bk3s1/sha256sum-amd64.txt"),
                new JoinVersionSelector(spec, planned, fake.ports())
                        .select(fake)
                        .binary()
                        .get(Arch.AMD64));
        assertEquals("k3s v1.34.2+k3s1 (amd64)", plannedDownload(planned));
        fake.responses.put("sum-file /usr/local/bin/k3s", "ab".repeat(32));
        fake.with(
                OutputKeys.binary(Arch.AMD64),
                new ArtifactRepository.CachedFile(
                        Path.of("k3s"), "cd".repeat(32), 175_000_000, ArtifactRepository.ChecksumSource.PUBLISHED));
        assertInstanceOf(
                ProbeResult.Needed.class,
                new UploadK3sStep(spec, spec.nodes().getLast(), planned, fake.ports()).probe(fake),
                "another minor than the planned one is in nobody's way");
        assertEquals(
                "v1.34.2+k3s1",
                new JoinVersionSelector(FakeControlPlane.spec(), planned, fake.ports())
                        .select(fake)
                        .version(),
                "no other minor joins a cluster of Hearth's own");
        fake.responses.put("k3s-version /usr/local/bin/k3s", "v1.36.1+k3s1\n");
        assertEquals(
                planned,
                new JoinVersionSelector(FakeControlPlane.spec(), planned, fake.ports()).select(fake),
                "an upgrade brings the patch to the others");
    }

    @Test
    void needsUrlOfRunningVersionOnlyForJoiningNode() throws Exception {
        Releases.K3s unversionedMirror = releaseAt("https://nas.home.arpa/");
        fake.responses.put("k3s-version /usr/local/bin/k3s", "v1.34.2+k3s1\n");
        assertEquals(
                ProblemCode.ADOPTED_OTHER_VERSION,
                assertThrows(ProblemException.class, () -> plannedDownload(unversionedMirror))
                        .problem()
                        .code());
        fake.responses.put("k3s-version /usr/local/bin/k3s", "v1.36.3+k3s1\n");
        assertEquals("k3s v1.36.3+k3s1 (amd64)", plannedDownload(unversionedMirror));
        fake.responses.put("k3s-version /usr/local/bin/k3s", "v1.34.2+k3s1\n");
        fake.withFacts(3, "old.config=home\nold.data=server\n");
        assertEquals("k3s v1.36.3+k3s1 (amd64)", plannedDownload(unversionedMirror), "it has joined");
    }

    private String plannedDownload(Releases.K3s planned) throws Exception {
        return assertInstanceOf(ProbeResult.Needed.class, new DownloadK3sStep(spec, planned, fake.ports()).probe(fake))
                .changes()
                .getFirst()
                .subject();
    }

    private static Releases.K3s releaseAt(String folder) {
        return new Releases.K3s(
                "v1.36.3+k3s1",
                new ReleaseFile("k3s install script", "https://get.k3s.io", null, null),
                Map.of(
                        Arch.AMD64,
                        new ReleaseFile(
                                "k3s v1.36.3+k3s1 (amd64)",
                                folder + "k3s",
                                "ab".repeat(32),
                                folder + "sha256sum-amd64.txt")),
                Map.of());
    }

    /** The adopted servers have left, so the plan looks like that of a cluster that Hearth created. */
    @Test
    void detectsImportedClusterWithoutAdoptedServer() throws Exception {
        ClusterSpec undeclared = FakeControlPlane.spec();
        String joined =
                "# hearth-cluster: home\ncluster-cidr: \"10.9.0.0/16\"\ndisable: [\"servicelb\", \"traefik\"]\ntls-san: [\"192.168.5.200\"]\n";
        fake.withFacts(1, "old.config=home\nold.data=server\n").withFacts(2, "old.config=home\nold.data=server\n");
        fake.responses.put("read-file /etc/rancher/k3s/config.yaml", joined);
        ProbeResult.Impossible blocked = assertInstanceOf(
                ProbeResult.Impossible.class, new DetectClusterStep(undeclared, fake.ports()).probe(fake));
        assertEquals(Problem.blocking(ProblemCode.ADOPTED_UNSAID, Map.of("nodes", "node1, node2")), blocked.problem());
        assertInstanceOf(
                ProbeResult.Satisfied.class,
                new DetectClusterStep(FakeControlPlane.spec(1), fake.ports()).probe(fake),
                "one is marked");
        for (String hearthConfig : List.of(
                "# hearth-cluster: home\n",
                joined + "write-kubeconfig-mode: \"0600\"\n",
                joined + "etcd-arg: [\"heartbeat-interval=100\", \"election-timeout=1000\"]\n")) {
            fake.responses.put("node2 read-file /etc/rancher/k3s/config.yaml", hearthConfig);
            assertInstanceOf(
                    ProbeResult.Satisfied.class,
                    new DetectClusterStep(undeclared, fake.ports()).probe(fake),
                    hearthConfig);
        }
        fake.responses.put(
                "node2 read-file /etc/rancher/k3s/config.yaml",
                joined + "etcd-arg: [\"heartbeat-interval=500\", \"election-timeout=5000\"]\n");
        assertInstanceOf(
                ProbeResult.Impossible.class,
                new DetectClusterStep(undeclared, fake.ports()).probe(fake),
                "others write k3s's own timing down too");
    }

    @Test
    void defaultEtcdTimingCountsOnlyWithKubeconfigMode() {
        List<String> slowTiming =
                List.of("server", "--etcd-arg", "heartbeat-interval=500", "--etcd-arg", "election-timeout=5000");
        assertFalse(AdoptedClusterRules.hasHearthSettings(K3sFlags.ofArguments(slowTiming)));
        assertFalse(AdoptedClusterRules.hasHearthSettings(
                K3sFlags.ofArguments(Stream.concat(slowTiming.stream(), Stream.of("--write-kubeconfig-mode", "0644"))
                        .toList())));
        assertTrue(AdoptedClusterRules.hasHearthSettings(
                K3sFlags.ofArguments(Stream.concat(slowTiming.stream(), Stream.of("--write-kubeconfig-mode", "0600"))
                        .toList())));
        assertTrue(AdoptedClusterRules.hasHearthSettings(K3sFlags.ofArguments(
                List.of("server", "--etcd-arg", "heartbeat-interval=100", "--etcd-arg", "election-timeout=1000"))));
    }

    /** There is no VIP. The first server's own IP address is used, and nothing moves or announces it. */
    @Test
    void supportsApiAtServerAddress() throws Exception {
        ClusterSpec withoutVip = FakeControlPlane.spec(2, "192.168.5.11");
        Plan plan = controlPlanePlan(withoutVip);
        List<String> ids =
                plan.steps().stream().map(step -> step.info().id().value()).toList();
        assertTrue(
                ids.contains("cluster/api") && !ids.contains("cluster/vip") && !ids.contains("cluster/kube-vip"),
                ids.toString());
        assertFalse(
                plan.steps().stream().anyMatch(step -> step.info().component().equals("kube-vip")));
        assertEquals(
                "https://192.168.5.11:6443",
                NodeConfigs.of(
                                withoutVip,
                                withoutVip.nodes().getLast(),
                                fake.with(OutputKeys.ADOPTED_SETTINGS, K3sFlags.none()))
                        .values()
                        .get("server"));
        CheckNodeApiStep step = new CheckNodeApiStep(withoutVip, withoutVip.firstServer(), fake.ports());
        ProblemCode code = assertInstanceOf(ProbeResult.Impossible.class, step.probe(fake))
                .problem()
                .code();
        assertEquals(ProblemCode.API_NODE_SILENT, code);
        fake.apiResponse = Optional.of(new LocalNetwork.ApiPingResult(true, List.of(), ""));
        assertEquals(
                "192.168.5.11 pong, node1",
                assertInstanceOf(ProbeResult.Satisfied.class, step.probe(fake)).evidence());
        fake.members = List.of(
                FakeControlPlane.member("node1", true, true),
                FakeControlPlane.member("node2", true, true),
                FakeControlPlane.member("node3", true, true));
        String evidence = assertInstanceOf(
                        ProbeResult.Satisfied.class,
                        new VerifyClusterStep(withoutVip, List.of(), fake.ports()).probe(fake))
                .evidence();
        assertEquals("3 Ready, 3 voters, API 192.168.5.11 of node1", evidence);
    }

    /** The data is in an external database. None is on the host, but no new cluster may be created there. */
    @Test
    void runningAdoptedServerCountsAsExistingCluster() throws Exception {
        fake.withFacts(1, "old.unit=k3s active\n").withFacts(2, "old.unit=k3s active\n");
        assertEquals(
                "node1, node2",
                assertInstanceOf(ProbeResult.Satisfied.class, new DetectClusterStep(spec, fake.ports()).probe(fake))
                        .evidence());
    }

    /** {@code curl | sh} installs k3s with SQLite, so there is no etcd condition and no voter. */
    @Test
    void adoptedServerWithoutEtcdIsFullMember() throws Exception {
        fake.members = List.of(
                new KubernetesNode("node1", Map.of("Ready", "True"), List.of(), "v1", Map.of()),
                new KubernetesNode("node3", Map.of("Ready", "True"), List.of(), "v1", Map.of()));
        assertInstanceOf(ProbeResult.Satisfied.class, new AwaitServerReadyStep(spec, fake.ports()).probe(fake));
        assertInstanceOf(
                ProbeResult.Satisfied.class, new JoinNodeStep(spec, spec.firstServer(), fake.ports()).probe(fake));
        assertFalse(
                NodeMembership.of(spec, spec.nodes().getLast(), fake.ports(), fake)
                        .isComplete(),
                "one that Hearth joins has yet to vote");
    }

    private Plan controlPlanePlan(ClusterSpec cluster) {
        InstallContext context = new InstallContext(
                cluster, SimulatorFixtures.RELEASES, fake.ports(), null, List.of(), List.of(), List.of());
        return Plan.of(
                Components.ALL.planned(cluster, SimulatorFixtures.RELEASES).stream()
                        .filter(Component::isControlPlane)
                        .flatMap(component -> component.steps(context).stream())
                        .toList(),
                true);
    }
}

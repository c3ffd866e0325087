// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.controlplane;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Arch;
import dev.hearth.domain.release.Download;
import dev.hearth.domain.release.Releases;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.Probe;
import dev.hearth.node.K3sConfig;
import dev.hearth.node.K3sFlags;
import dev.hearth.port.Artifacts;
import dev.hearth.port.Network;
import dev.hearth.port.NodeStatus;
import dev.hearth.practice.PracticeReleases;
import dev.hearth.recipe.shared.Keys;
import dev.hearth.recipe.shared.Standing;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two servers that other hands set up, and one that joins them. */
class AdoptedTest {
    private final ClusterSpec spec = Played.spec(2);
    private final Played world = new Played();

    @BeforeEach
    void aClusterOfOthers() throws Exception {
        world.with(Keys.STANDING, new Standing(spec.firstServer(), true));
        world.facts(1, "old.unit=k3s active\nold.config=foreign\nold.data=server\n")
                .facts(2, "old.unit=k3s active\nold.config=foreign\nold.data=server\n")
                .facts(3, "");
    }

    @Test
    void nothingButLooksIsPlannedForThem() throws Exception {
        Plan plan = Plan.of(ControlPlane.steps(spec, PracticeReleases.ANY, world.ports()), true);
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
    void whoJoinsTakesTheirSettingsAndNoneOfHearths() {
        world.with(
                Keys.SETTINGS,
                K3sFlags.ofWords(List.of(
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
        K3sConfig config = Configs.of(spec, spec.nodes().getLast(), world);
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

    /** Agents that join through it would be refused, and k3s wants the setting the same on all servers. */
    @Test
    void aServerThatJoinsTakesTheirTokenForAgents() {
        world.with(Keys.SETTINGS, K3sFlags.none());
        assertFalse(
                Configs.of(spec, spec.nodes().getLast(), world).values().containsKey("agent-token"),
                "theirs have none");
        world.with(Keys.AGENT_TOKEN, Secret.of("theirs"));
        assertEquals(
                "theirs",
                Configs.of(spec, spec.nodes().getLast(), world).values().get("agent-token"));
    }

    @Test
    void oneThatIsAwayIsNamedAndNotStarted() throws Exception {
        world.members = List.of(Played.member("node1", true, true), Played.member("node2", false, true));
        assertInstanceOf(
                Probe.Satisfied.class, new JoinStep(spec, spec.nodes().getFirst(), world.ports()).probe(world));
        Probe.Impossible away = assertInstanceOf(
                Probe.Impossible.class, new JoinStep(spec, spec.nodes().get(1), world.ports()).probe(world));
        assertEquals(ProblemCode.ADOPTED_NODE_AWAY, away.problem().code());
        world.answers.put("unit-state k3s", Played.unit("inactive"));
        assertEquals(
                ProblemCode.ADOPTED_NODE_AWAY,
                assertInstanceOf(
                                Probe.Impossible.class,
                                new StartServerStep(spec, PracticeReleases.ANY, world.ports()).probe(world))
                        .problem()
                        .code());
        assertFalse(world.asked.stream().anyMatch(asked -> asked.contains("start")), world.asked.toString());
    }

    @Test
    void whoJoinsGetsTheVersionThatRuns() throws Exception {
        world.answers.put("k3s-version /usr/local/bin/k3s", "v1.34.2+k3s1\n");
        Releases.K3s planned = k3s("https://github.com/k3s-io/k3s/releases/download/v1.36.3%2Bk3s1/");
        assertEquals(
                new Download(
                        "k3s v1.34.2+k3s1 (amd64)",
                        "https://github.com/k3s-io/k3s/releases/download/v1.34.2%2Bk3s1/k3s",
                        null,
                        "https://github.com/k3s-io/k3s/releases/download/v1.34.2%2Bk3s1/sha256sum-amd64.txt"),
                new JoiningK3s(spec, planned, world.ports()).in(world).binary().get(Arch.AMD64));
        assertEquals("k3s v1.34.2+k3s1 (amd64)", downloaded(planned));
        world.answers.put("sum-file /usr/local/bin/k3s", "ab".repeat(32));
        world.with(
                Keys.binary(Arch.AMD64),
                new Artifacts.Fetched(Path.of("k3s"), "cd".repeat(32), 175_000_000, Artifacts.Provenance.PUBLISHED));
        assertInstanceOf(
                Probe.Needed.class,
                new UploadK3sStep(spec, spec.nodes().getLast(), planned, world.ports()).probe(world),
                "another minor than the planned one is in nobody's way");
        assertEquals(
                "v1.34.2+k3s1",
                new JoiningK3s(Played.spec(), planned, world.ports()).in(world).version(),
                "no other minor joins a cluster of Hearth's own");
        world.answers.put("k3s-version /usr/local/bin/k3s", "v1.36.1+k3s1\n");
        assertEquals(
                planned,
                new JoiningK3s(Played.spec(), planned, world.ports()).in(world),
                "an upgrade brings the patch to the others");
    }

    @Test
    void onlyWhoJoinsNeedsAnAddressOfThatVersion() throws Exception {
        Releases.K3s nameless = k3s("https://nas.home.arpa/");
        world.answers.put("k3s-version /usr/local/bin/k3s", "v1.34.2+k3s1\n");
        assertEquals(
                ProblemCode.ADOPTED_OTHER_VERSION,
                assertThrows(ProblemException.class, () -> downloaded(nameless))
                        .problem()
                        .code());
        world.answers.put("k3s-version /usr/local/bin/k3s", "v1.36.3+k3s1\n");
        assertEquals("k3s v1.36.3+k3s1 (amd64)", downloaded(nameless));
        world.answers.put("k3s-version /usr/local/bin/k3s", "v1.34.2+k3s1\n");
        world.facts(3, "old.config=home\nold.data=server\n");
        assertEquals("k3s v1.36.3+k3s1 (amd64)", downloaded(nameless), "it has joined");
    }

    private String downloaded(Releases.K3s planned) throws Exception {
        return assertInstanceOf(Probe.Needed.class, new DownloadK3sStep(spec, planned, world.ports()).probe(world))
                .changes()
                .getFirst()
                .subject();
    }

    private static Releases.K3s k3s(String folder) {
        return new Releases.K3s(
                "v1.36.3+k3s1",
                new Download("k3s install script", "https://get.k3s.io", null, null),
                Map.of(
                        Arch.AMD64,
                        new Download(
                                "k3s v1.36.3+k3s1 (amd64)",
                                folder + "k3s",
                                "ab".repeat(32),
                                folder + "sha256sum-amd64.txt")),
                Map.of());
    }

    /** Those that other hands set up have left, and a plan without them is as one that Hearth began. */
    @Test
    void withoutAnAdoptedServerTheClusterIsNotTakenForHearths() throws Exception {
        ClusterSpec forgotten = Played.spec();
        String joined =
                "# hearth-cluster: home\ncluster-cidr: \"10.9.0.0/16\"\ndisable: [\"servicelb\", \"traefik\"]\ntls-san: [\"192.168.5.200\"]\n";
        world.facts(1, "old.config=home\nold.data=server\n").facts(2, "old.config=home\nold.data=server\n");
        world.answers.put("read-file /etc/rancher/k3s/config.yaml", joined);
        Probe.Impossible refused =
                assertInstanceOf(Probe.Impossible.class, new StandingStep(forgotten, world.ports()).probe(world));
        assertEquals(Problem.blocking(ProblemCode.ADOPTED_UNSAID, Map.of("nodes", "node1, node2")), refused.problem());
        assertInstanceOf(
                Probe.Satisfied.class, new StandingStep(Played.spec(1), world.ports()).probe(world), "one is marked");
        for (String hearths : List.of(
                "# hearth-cluster: home\n",
                joined + "write-kubeconfig-mode: \"0600\"\n",
                joined + "etcd-arg: [\"heartbeat-interval=100\", \"election-timeout=1000\"]\n")) {
            world.answers.put("node2 read-file /etc/rancher/k3s/config.yaml", hearths);
            assertInstanceOf(Probe.Satisfied.class, new StandingStep(forgotten, world.ports()).probe(world), hearths);
        }
        world.answers.put(
                "node2 read-file /etc/rancher/k3s/config.yaml",
                joined + "etcd-arg: [\"heartbeat-interval=500\", \"election-timeout=5000\"]\n");
        assertInstanceOf(
                Probe.Impossible.class,
                new StandingStep(forgotten, world.ports()).probe(world),
                "others write k3s's own timing down too");
    }

    @Test
    void k3sOwnTimingIsHearthsOnlyWithTheModeOfItsKubeconfig() {
        List<String> patient =
                List.of("server", "--etcd-arg", "heartbeat-interval=500", "--etcd-arg", "election-timeout=5000");
        assertFalse(Adopted.asHearthBegins(K3sFlags.ofWords(patient)));
        assertFalse(Adopted.asHearthBegins(
                K3sFlags.ofWords(Stream.concat(patient.stream(), Stream.of("--write-kubeconfig-mode", "0644"))
                        .toList())));
        assertTrue(Adopted.asHearthBegins(
                K3sFlags.ofWords(Stream.concat(patient.stream(), Stream.of("--write-kubeconfig-mode", "0600"))
                        .toList())));
        assertTrue(Adopted.asHearthBegins(K3sFlags.ofWords(
                List.of("server", "--etcd-arg", "heartbeat-interval=100", "--etcd-arg", "election-timeout=1000"))));
    }

    /** No address is shared: the first server's own one is asked, and nobody moves or announces it. */
    @Test
    void theApiMayBeAtAServersOwnAddress() throws Exception {
        ClusterSpec alone = Played.spec(2, "192.168.5.11");
        Plan plan = Plan.of(ControlPlane.steps(alone, PracticeReleases.ANY, world.ports()), true);
        List<String> ids =
                plan.steps().stream().map(step -> step.info().id().value()).toList();
        assertTrue(
                ids.contains("cluster/api") && !ids.contains("cluster/vip") && !ids.contains("cluster/kube-vip"),
                ids.toString());
        assertFalse(
                plan.steps().stream().anyMatch(step -> step.info().component().equals("kube-vip")));
        assertEquals(
                "https://192.168.5.11:6443",
                Configs.of(alone, alone.nodes().getLast(), world.with(Keys.SETTINGS, K3sFlags.none()))
                        .values()
                        .get("server"));
        NodeApiStep step = new NodeApiStep(alone, alone.firstServer(), world.ports());
        ProblemCode silent = assertInstanceOf(Probe.Impossible.class, step.probe(world))
                .problem()
                .code();
        assertEquals(ProblemCode.API_NODE_SILENT, silent);
        world.vip = Optional.of(new Network.ApiAnswer(true, List.of(), ""));
        assertEquals(
                "192.168.5.11 pong, node1",
                assertInstanceOf(Probe.Satisfied.class, step.probe(world)).evidence());
        world.members = List.of(
                Played.member("node1", true, true),
                Played.member("node2", true, true),
                Played.member("node3", true, true));
        String proof = assertInstanceOf(
                        Probe.Satisfied.class, new VerifyStep(alone, List.of(), world.ports()).probe(world))
                .evidence();
        assertEquals("3 Ready, 3 voters, API 192.168.5.11 of node1", proof);
    }

    /** Its data is in a database outside: nothing of it is on the machine, and no cluster may begin there. */
    @Test
    void aServerThatRunsHasItsCluster() throws Exception {
        world.facts(1, "old.unit=k3s active\n").facts(2, "old.unit=k3s active\n");
        assertEquals(
                "node1, node2",
                assertInstanceOf(Probe.Satisfied.class, new StandingStep(spec, world.ports()).probe(world))
                        .evidence());
    }

    /** {@code curl | sh} begins with SQLite: k3s says nothing of etcd there, and nobody votes. */
    @Test
    void aServerWithoutEtcdIsWholeWhenOtherHandsMadeIt() throws Exception {
        world.members = List.of(
                new NodeStatus("node1", Map.of("Ready", "True"), List.of(), "v1", Map.of()),
                new NodeStatus("node3", Map.of("Ready", "True"), List.of(), "v1", Map.of()));
        assertInstanceOf(Probe.Satisfied.class, new ReadyStep(spec, world.ports()).probe(world));
        assertInstanceOf(Probe.Satisfied.class, new JoinStep(spec, spec.firstServer(), world.ports()).probe(world));
        assertFalse(
                Membership.of(spec, spec.nodes().getLast(), world.ports(), world)
                        .complete(),
                "one that Hearth joins has yet to vote");
    }
}

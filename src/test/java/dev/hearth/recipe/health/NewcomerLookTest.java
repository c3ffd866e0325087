// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.health;

import static dev.hearth.recipe.shared.PlayedPort.port;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDrafts;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.release.Arch;
import dev.hearth.domain.release.Download;
import dev.hearth.domain.release.Releases;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.Artifacts;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.ClusterApis;
import dev.hearth.port.Kubeconfigs;
import dev.hearth.port.LiveObject;
import dev.hearth.port.Network;
import dev.hearth.port.NodeStatus;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Status;
import dev.hearth.port.RemoteHosts;
import dev.hearth.recipe.shared.NodeObjects;
import dev.hearth.recipe.shared.PlayedCluster;
import dev.hearth.recipe.shared.Ports;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What three servers that other hands set up say of themselves when a fourth is to join. */
class NewcomerLookTest {
    private static final String USUAL =
            "\"server\",\"--disable\",\"traefik,servicelb\",\"--node-ip\",\"192.168.5.1%d\"";
    private static final String RUNS = "v1.36.1+k3s1";
    private final PlayedCluster objects = new PlayedCluster();
    private boolean etcd = true;
    private String adopted = "yes";
    /** Whether a mirror's addresses do not say the version. */
    private boolean nameless;
    /** Of the fourth. */
    private String role = "server";

    @BeforeEach
    void alike() {
        IntStream.rangeClosed(1, 3).forEach(i -> runs("node" + i, USUAL.formatted(i)));
    }

    private void runs(String node, String arguments) {
        objects.objects.put(
                NodeObjects.node(node),
                new LiveObject(
                        NodeObjects.node(node),
                        Map.of(
                                "metadata",
                                Map.of(
                                        "name",
                                        node,
                                        "annotations",
                                        Map.of("k3s.io/node-args", "[" + arguments + "]")))));
    }

    private Finding finding(String check, String version) throws Exception {
        ClusterSpec spec = spec();
        Download program = new Download(
                "k3s " + version,
                "https://nas.home.arpa/k3s" + (nameless ? "" : version.replace("+", "%2B")),
                null,
                null);
        Releases.K3s planned = new Releases.K3s(version, program, Map.of(Arch.AMD64, program), Map.of());
        return NewcomerLook.of(spec, spec.nodes().getLast(), planned, ports(), Instant.EPOCH).stream()
                .filter(each -> each.check().equals(check))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void settingsThatServersShareAreCompared() throws Exception {
        assertEquals(new Finding("add.flags", "", Status.OK, "node1, node2, node3", null), finding("add.flags", "v1"));
        runs(
                "node2",
                "\"server\",\"--disable\",\"servicelb\",\"--disable\",\"traefik\",\"--node-label\",\"rack=cellar\"");
        assertEquals(
                Status.OK, finding("add.flags", "v1").status(), "the same in another way, and what is a node's own");
        runs("node3", USUAL.formatted(3) + ",\"--flannel-backend\",\"host-gw\"");
        Finding found = finding("add.flags", "v1");
        assertEquals(Status.SHOULD_FIX, found.status());
        Problem problem = Objects.requireNonNull(found.problem());
        assertEquals(ProblemCode.ADD_FLAGS_DIFFER, problem.code());
        assertEquals(
                "flannel-backend: node1 -, node2 -, node3 host-gw",
                problem.args().get("found"));
    }

    @Test
    void anotherVersionIsNamed() throws Exception {
        assertEquals(Status.OK, finding("add.skew", "v1.37.0+k3s1").status(), "it gets theirs");
        adopted = "";
        assertEquals(Status.OK, finding("add.skew", RUNS).status());
        Finding found = finding("add.skew", "v1.36.3+k3s1");
        assertEquals(Status.SHOULD_FIX, found.status());
        assertEquals(
                Problem.warning(
                        ProblemCode.ADD_VERSION_SKEW,
                        Map.of("node", "node4", "found", RUNS, "required", "v1.36.3+k3s1")),
                found.problem());
        assertEquals(
                Status.OK,
                finding("add.skew", "v1.37.0+k3s1").status(),
                "a kubelet must not be newer than the API servers, so it gets theirs");
        nameless = true;
        assertEquals(Status.BLOCKING, finding("add.skew", "v1.37.0+k3s1").status(), "nobody knows where theirs is");
    }

    /** With SQLite there is one server; agents may join it. */
    @Test
    void noServerJoinsWhereTheDataIsInNoEtcd() throws Exception {
        etcd = false;
        assertEquals(
                ProblemCode.ADOPT_NO_ETCD,
                Objects.requireNonNull(finding("add.flags", RUNS).problem()).code());
        role = "agent";
        assertEquals(Status.NOT_CHECKED, finding("add.flags", RUNS).status());
        assertEquals(Status.OK, finding("add.health", RUNS).status());
    }

    private Ports ports() {
        List<NodeStatus> nodes =
                spec().nodes().stream().limit(3).map(this::member).toList();
        ClusterApi api = port(ClusterApi.class, (name, arguments) -> name.equals("nodes") ? nodes : objects);
        return new Ports(
                port(RemoteHosts.class, (name, arguments) -> null),
                port(ClusterApis.class, (name, arguments) -> api),
                port(Artifacts.class, (name, arguments) -> null),
                port(Network.class, (name, arguments) -> Optional.empty()),
                port(Kubeconfigs.class, (name, arguments) -> Secret.of("kind: Config"), "load"),
                Path.of("kubeconfig"));
    }

    private NodeStatus member(NodeSpec node) {
        return new NodeStatus(
                node.name(),
                etcd ? Map.of("Ready", "True", "EtcdIsVoter", "True") : Map.of("Ready", "True"),
                List.of(node.address().toString()),
                RUNS,
                Map.of());
    }

    private ClusterSpec spec() {
        List<ClusterDraft.Node> nodes = IntStream.rangeClosed(1, 4)
                .mapToObj(i -> new ClusterDraft.Node(
                        "node" + i,
                        "192.168.5.1" + i,
                        "",
                        i < 4 ? "" : role,
                        "",
                        ClusterDraft.Ssh.empty(),
                        i < 4 ? adopted : ""))
                .toList();
        ClusterDraft draft = ClusterDraft.empty()
                .withName("home")
                .withNodes(nodes)
                .withPlatform(ClusterDraft.Platform.empty().withScope("control-plane"))
                .withNetwork(new ClusterDraft.Network(
                        "192.168.5.0/24",
                        "192.168.5.1",
                        "192.168.5.1",
                        "192.168.5.100-192.168.5.150",
                        "192.168.5.200",
                        "192.168.5.201-192.168.5.220",
                        "192.168.5.201",
                        ""))
                .withSsh(new ClusterDraft.Ssh("homelab", "", "agent", "", "none", ""));
        return Objects.requireNonNull(
                ClusterDrafts.check(draft).spec(),
                () -> ClusterDrafts.check(draft).problems().toString());
    }
}

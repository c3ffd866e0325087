// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.health;

import static dev.hearth.provision.context.FakePorts.port;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.release.Arch;
import dev.hearth.domain.release.ReleaseFile;
import dev.hearth.domain.release.Releases;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.ArtifactRepository;
import dev.hearth.port.KubeconfigStore;
import dev.hearth.port.KubernetesApi;
import dev.hearth.port.KubernetesApiFactory;
import dev.hearth.port.LocalNetwork;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Status;
import dev.hearth.port.RemoteHosts;
import dev.hearth.provision.cluster.NodeObjects;
import dev.hearth.provision.context.FakeCluster;
import dev.hearth.provision.context.StepPorts;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Covers the checks on three adopted servers before a fourth node joins. */
class JoinPreflightTest {
    private static final String DEFAULT_FLAGS =
            "\"server\",\"--disable\",\"traefik,servicelb\",\"--node-ip\",\"192.168.5.1%d\"";
    private static final String RUNNING_VERSION = "v1.36.1+k3s1";
    private final FakeCluster objects = new FakeCluster();
    private boolean etcd = true;
    private String adopted = "yes";
    /** Whether the mirror's URLs lack the version. */
    private boolean unversionedMirror;
    /** The role of the fourth node. */
    private String role = "server";

    @BeforeEach
    void setUpIdenticalServers() {
        IntStream.rangeClosed(1, 3).forEach(i -> setNodeArguments("node" + i, DEFAULT_FLAGS.formatted(i)));
    }

    private void setNodeArguments(String node, String arguments) {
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
        ReleaseFile binary = new ReleaseFile(
                "k3s " + version,
                "https://nas.home.arpa/k3s" + (unversionedMirror ? "" : version.replace("+", "%2B")),
                null,
                null);
        Releases.K3s planned = new Releases.K3s(version, binary, Map.of(Arch.AMD64, binary), Map.of());
        return JoinPreflight.run(spec, spec.nodes().getLast(), planned, ports(), Instant.EPOCH).stream()
                .filter(each -> each.check().equals(check))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void comparesClusterWideSettings() throws Exception {
        assertEquals(new Finding("add.flags", "", Status.OK, "node1, node2, node3", null), finding("add.flags", "v1"));
        setNodeArguments(
                "node2",
                "\"server\",\"--disable\",\"servicelb\",\"--disable\",\"traefik\",\"--node-label\",\"rack=cellar\"");
        assertEquals(
                Status.OK, finding("add.flags", "v1").status(), "the same in another way, and what is a node's own");
        setNodeArguments("node3", DEFAULT_FLAGS.formatted(3) + ",\"--flannel-backend\",\"host-gw\"");
        Finding found = finding("add.flags", "v1");
        assertEquals(Status.SHOULD_FIX, found.status());
        Problem problem = Objects.requireNonNull(found.problem());
        assertEquals(ProblemCode.ADD_FLAGS_DIFFER, problem.code());
        assertEquals(
                "flannel-backend: node1 -, node2 -, node3 host-gw",
                problem.args().get("found"));
    }

    @Test
    void reportsVersionSkew() throws Exception {
        assertEquals(Status.OK, finding("add.skew", "v1.37.0+k3s1").status(), "it gets theirs");
        adopted = "";
        assertEquals(Status.OK, finding("add.skew", RUNNING_VERSION).status());
        Finding found = finding("add.skew", "v1.36.3+k3s1");
        assertEquals(Status.SHOULD_FIX, found.status());
        assertEquals(
                Problem.warning(
                        ProblemCode.ADD_VERSION_SKEW,
                        Map.of("node", "node4", "found", RUNNING_VERSION, "required", "v1.36.3+k3s1")),
                found.problem());
        assertEquals(
                Status.OK,
                finding("add.skew", "v1.37.0+k3s1").status(),
                "a kubelet must not be newer than the API servers, so it gets theirs");
        unversionedMirror = true;
        assertEquals(Status.BLOCKING, finding("add.skew", "v1.37.0+k3s1").status(), "nobody knows where theirs is");
    }

    /** With SQLite there can be only one server, but agents may join. */
    @Test
    void blocksServerJoinWithoutEtcd() throws Exception {
        etcd = false;
        assertEquals(
                ProblemCode.ADOPT_NO_ETCD,
                Objects.requireNonNull(finding("add.flags", RUNNING_VERSION).problem())
                        .code());
        role = "agent";
        assertEquals(Status.NOT_CHECKED, finding("add.flags", RUNNING_VERSION).status());
        assertEquals(Status.OK, finding("add.health", RUNNING_VERSION).status());
    }

    private StepPorts ports() {
        List<KubernetesNode> nodes =
                spec().nodes().stream().limit(3).map(this::member).toList();
        KubernetesApi api = port(KubernetesApi.class, (name, arguments) -> name.equals("nodes") ? nodes : objects);
        return new StepPorts(
                port(RemoteHosts.class, (name, arguments) -> null),
                port(KubernetesApiFactory.class, (name, arguments) -> api),
                port(ArtifactRepository.class, (name, arguments) -> null),
                port(LocalNetwork.class, (name, arguments) -> Optional.empty()),
                port(KubeconfigStore.class, (name, arguments) -> Secret.of("kind: Config"), "load"),
                Path.of("kubeconfig"));
    }

    private KubernetesNode member(NodeSpec node) {
        return new KubernetesNode(
                node.name(),
                etcd ? Map.of("Ready", "True", "EtcdIsVoter", "True") : Map.of("Ready", "True"),
                List.of(node.address().toString()),
                RUNNING_VERSION,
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
                ClusterDraftValidator.validate(draft).spec(),
                () -> ClusterDraftValidator.validate(draft).problems().toString());
    }
}

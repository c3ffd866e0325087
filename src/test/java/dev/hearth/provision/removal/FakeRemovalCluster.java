// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.removal;

import static dev.hearth.provision.context.FakePorts.port;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.OutputKey;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.plan.StepOutputs;
import dev.hearth.manifest.YamlDocuments;
import dev.hearth.node.NodeFacts;
import dev.hearth.port.ArtifactRepository;
import dev.hearth.port.CommandResult;
import dev.hearth.port.KubeconfigStore;
import dev.hearth.port.KubernetesApi;
import dev.hearth.port.KubernetesApiFactory;
import dev.hearth.port.KubernetesObjects;
import dev.hearth.port.LocalNetwork;
import dev.hearth.port.RemoteCommand;
import dev.hearth.port.RemoteHost;
import dev.hearth.port.RemoteHosts;
import dev.hearth.provision.context.ExistingCluster;
import dev.hearth.provision.context.OutputKeys;
import dev.hearth.provision.context.StepPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A fake cluster for testing one removal step. The test supplies nodes and pods; requests are recorded. */
final class FakeRemovalCluster implements StepContext {
    final Map<String, KubernetesNode> nodes = new LinkedHashMap<>();
    /** Servers whose own API server is unreachable, regardless of their Node status. */
    final Set<String> unreachable = new HashSet<>();

    final Map<ObjectRef, LiveObject> pods = new LinkedHashMap<>();
    final List<LiveObject> volumes = new ArrayList<>();
    /** How many more times each pod's eviction is rejected. */
    final Map<String, Integer> blockedEvictions = new HashMap<>();

    final List<String> evicted = new ArrayList<>();
    /** The modifying commands that the departing node received. */
    final List<String> commands = new ArrayList<>();
    /** The systemd state of the departing node's unit. */
    String unitState = "LoadState=loaded\nUnitFileState=enabled\nActiveState=active\nSubState=running\n";

    boolean cordoned;
    Duration elapsed = Duration.ZERO;
    private final ClusterSpec spec;
    private StepOutputs outputs = StepOutputs.none();

    /**
     * Creates the cluster.
     *
     * @param servers the number of healthy voting servers
     */
    FakeRemovalCluster(int servers) {
        List<ClusterDraft.Node> drafts = IntStream.rangeClosed(1, servers)
                .mapToObj(
                        i -> new ClusterDraft.Node("node" + i, "192.168.5.1" + i, "", "", "", ClusterDraft.Ssh.empty()))
                .toList();
        spec = Objects.requireNonNull(ClusterDraftValidator.validate(ClusterDraft.empty()
                        .withName("home")
                        .withNodes(drafts)
                        .withNetwork(new ClusterDraft.Network(
                                "192.168.5.0/24",
                                "192.168.5.1",
                                "192.168.5.1",
                                "",
                                "192.168.5.200",
                                "192.168.5.201-192.168.5.220",
                                "192.168.5.201",
                                ""))
                        .withSsh(new ClusterDraft.Ssh("homelab", "", "agent", "", "none", "")))
                .spec());
        IntStream.rangeClosed(1, servers).forEach(i -> putServer("node" + i, true, true));
    }

    void putServer(String name, boolean ready, boolean voter) {
        nodes.put(
                name,
                new KubernetesNode(
                        name,
                        Map.of("Ready", ready ? "True" : "Unknown", "EtcdIsVoter", voter ? "True" : "False"),
                        List.of("192.168.5.1" + name.substring(4)),
                        "v1",
                        Map.of("node-role.kubernetes.io/etcd", "true")));
    }

    /**
     * Adds a pod on node3.
     *
     * @param spec additional spec fields, in YAML flow style
     */
    void addPod(String name, String owner, String spec, String status) {
        String owners = owner.isEmpty() ? "" : ", ownerReferences: [{kind: " + owner + "}]";
        LiveObject pod = new LiveObject(
                new ObjectRef("v1", "Pod", "apps", name),
                YamlDocuments.parse("apiVersion: v1\nkind: Pod\nmetadata: {name: " + name + ", namespace: apps" + owners
                                + "}\nspec: {nodeName: node3" + spec + "}\nstatus: {phase: " + status + "}\n")
                        .getFirst());
        pods.put(pod.ref(), pod);
    }

    /**
     * Adds a PersistentVolume.
     *
     * @param spec the spec fields other than capacity, in YAML flow style
     */
    void addVolume(String name, String spec) {
        volumes.add(new LiveObject(
                new ObjectRef("v1", "PersistentVolume", "", name),
                YamlDocuments.parse("apiVersion: v1\nkind: PersistentVolume\nmetadata: {name: " + name
                                + "}\nspec: {capacity: {storage: 5Gi}, " + spec + "}\n")
                        .getFirst()));
    }

    /** Makes the departing node reachable. */
    FakeRemovalCluster withReachableNode() throws ProblemException {
        outputs = StepOutputs.of(
                OutputKeys.facts(departingNode().name()),
                NodeFacts.parse(departingNode().name(), "survey=1\nend=ok\n"));
        return this;
    }

    /** Gives a server facts that show k3s running. */
    void markRunning(String name) throws ProblemException {
        outputs = StepOutputs.of(
                OutputKeys.facts(name),
                NodeFacts.parse(name, "survey=1\nold.unit=k3s active\nold.data=server\nend=ok\n"));
    }

    ClusterSpec fullSpec() {
        return spec;
    }

    NodeSpec departingNode() {
        return spec.nodes().getLast();
    }

    ClusterSpec remainingSpec() {
        return spec.withoutNode(departingNode());
    }

    StepPorts ports() {
        KubernetesApiFactory apis =
                port(KubernetesApiFactory.class, (name, arguments) -> port(KubernetesApi.class, this::handleApiCall));
        LocalNetwork network = port(
                LocalNetwork.class,
                (name, arguments) -> nodes.values().stream()
                        .filter(node -> Ipv4.of(node.internalIps().getFirst()).equals(arguments[0])
                                && !unreachable.contains(node.name()))
                        .findFirst()
                        .map(node -> new LocalNetwork.ApiPingResult(true, List.of(), "")));
        return new StepPorts(
                port(RemoteHosts.class, (name, arguments) -> port(RemoteHost.class, this::handleCommand)),
                apis,
                port(ArtifactRepository.class, FakeRemovalCluster::unexpectedCall),
                network,
                port(KubeconfigStore.class, FakeRemovalCluster::unexpectedCall),
                Path.of("kubeconfig"));
    }

    private Object handleCommand(String name, Object[] arguments) {
        RemoteCommand command = (RemoteCommand) arguments[0];
        if (command.name().equals("unit-state")) {
            return new CommandResult(0, unitState, "");
        }
        if (command.name().equals("read-file")) {
            return new CommandResult(0, "kind: Config\n", "");
        }
        commands.add(command.name());
        return new CommandResult(0, "", "");
    }

    private @Nullable Object handleApiCall(String name, Object[] arguments) throws ProblemException {
        return switch (name) {
            case "nodes" -> List.copyOf(nodes.values());
            case "objects" -> port(KubernetesObjects.class, this::handleApiCall);
            case "get" ->
                Optional.ofNullable(nodes.get(((ObjectRef) arguments[0]).name()))
                        .map(this::toLiveObject);
            case "list" -> List.copyOf(arguments[1].equals("Pod") ? pods.values() : volumes);
            case "cordon" -> {
                cordoned = true;
                yield null;
            }
            case "evict" -> {
                ObjectRef pod = (ObjectRef) arguments[0];
                if (blockedEvictions.merge(pod.name(), -1, Integer::sum) >= 0) {
                    throw Problem.blocking(ProblemCode.EVICTION_BLOCKED, Map.of("pod", pod.name()))
                            .withRetry(RetryHint.SOON)
                            .asException();
                }
                evicted.add(pod.name());
                pods.remove(pod);
                yield null;
            }
            default -> unexpectedCall(name, arguments);
        };
    }

    private LiveObject toLiveObject(KubernetesNode node) {
        return new LiveObject(
                new ObjectRef("v1", "Node", "", node.name()),
                Map.of(
                        "spec",
                        Map.of("unschedulable", cordoned),
                        "status",
                        Map.of(
                                "conditions",
                                List.of(Map.of(
                                        "type",
                                        "Ready",
                                        "status",
                                        String.valueOf(node.conditions().get("Ready")))))));
    }

    private static Object unexpectedCall(String name, Object[] arguments) {
        throw new AssertionError("nobody needs " + name);
    }

    @Override
    public <T> Optional<T> find(OutputKey<T> key) {
        return outputs.with(OutputKeys.KUBECONFIG, Secret.of("kind: Config"))
                .with(OutputKeys.EXISTING_CLUSTER, new ExistingCluster(spec.firstServer(), true))
                .find(key);
    }

    @Override
    public void requireSucceeded(StepId on) {
        throw new AssertionError("relies on " + on);
    }

    @Override
    public boolean wasApplied() {
        return false;
    }

    @Override
    public void reportProgress(double fraction, String note) {
        // Progress is ignored.
    }

    @Override
    public void sleep(Duration time) {
        elapsed = elapsed.plus(time);
    }

    @Override
    public void log(String line) {
        // Log lines are ignored.
    }
}

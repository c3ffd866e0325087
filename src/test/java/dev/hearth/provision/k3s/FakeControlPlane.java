// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.k3s;

import static dev.hearth.provision.context.FakePorts.port;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.domain.release.Releases;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.OutputKey;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.plan.StepOutputs;
import dev.hearth.engine.plan.UnmetDependencyException;
import dev.hearth.node.NodeCommands;
import dev.hearth.node.NodeFacts;
import dev.hearth.port.CommandResult;
import dev.hearth.port.KubernetesApi;
import dev.hearth.port.KubernetesApiFactory;
import dev.hearth.port.KubernetesObjects;
import dev.hearth.port.LocalNetwork;
import dev.hearth.port.RemoteCommand;
import dev.hearth.port.RemoteHost;
import dev.hearth.port.RemoteHosts;
import dev.hearth.provision.context.ExistingCluster;
import dev.hearth.provision.context.FakeCluster;
import dev.hearth.provision.context.OutputKeys;
import dev.hearth.provision.context.StepPorts;
import dev.hearth.simulator.SimulatorFixtures;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Three fake servers and their API server for testing one step. The test supplies the responses; commands and applied
 * manifests are recorded.
 */
public final class FakeControlPlane implements StepContext {
    public static final String CA = "ab12".repeat(16);
    /**
     * Responses by command name and first argument, such as {@code unit-state k3s}. A key may start with a node, such
     * as {@code node2 unit-state k3s}.
     */
    public final Map<String, String> responses = new HashMap<>();
    /** Recorded commands, each as node, command name and first argument. */
    final List<String> commands = new ArrayList<>();
    /** The addresses at which the API was opened. */
    public final List<String> openedAddresses = new ArrayList<>();

    public final List<String> appliedKinds = new ArrayList<>();
    public final List<KubernetesManifest> manifests = new ArrayList<>();
    public final Map<String, KubernetesApi.ApplyState> comparisons = new HashMap<>();
    public final Set<String> unreachable = new HashSet<>();
    final Set<StepId> failed = new HashSet<>();
    List<KubernetesNode> members = List.of();
    private static final Releases PINNED_RELEASES = new Releases(
            SimulatorFixtures.RELEASES.k3s(),
            new Releases.KubeVip("v0.9.9", "kube-vip:v0.9.9"),
            SimulatorFixtures.RELEASES.components());
    public Optional<LocalNetwork.ApiPingResult> apiResponse = Optional.empty();
    boolean daemonSet;
    boolean applyCalled;
    /** The last written content of each file, by path. */
    final Map<String, String> written = new HashMap<>();
    /** The cache of values derived from files. */
    final Map<String, String> derivedCache = new HashMap<>();
    /** The API server's objects, apart from those applied. */
    public final FakeCluster objects = new FakeCluster();
    /** The archived kubeconfigs of earlier clusters. */
    final List<Path> archivedKubeconfigs = new ArrayList<>();
    /** The versions that were pinned in place of an earlier cluster's. */
    Optional<Releases> pinnedReleases = Optional.empty();

    private StepOutputs outputs = StepOutputs.none();

    public FakeControlPlane() {
        with(OutputKeys.KUBECONFIG, Secret.of("kind: Config"))
                .with(OutputKeys.TOKEN, Secret.of("K10" + CA + "::server:secret"))
                .with(OutputKeys.EXISTING_CLUSTER, new ExistingCluster(spec().firstServer(), true));
    }

    public <T> FakeControlPlane with(OutputKey<T> key, T value) {
        outputs = outputs.with(key, value);
        return this;
    }

    /**
     * Sets a node's facts.
     *
     * @param lines additional survey lines
     */
    public FakeControlPlane withFacts(int node, String lines) throws Exception {
        String survey = "survey=1\nos.machine=x86_64\nnet.address=eth0 192.168.5.1" + node + "/24 static\n" + lines
                + "end=ok\n";
        return with(OutputKeys.facts("node" + node), NodeFacts.parse("node" + node, survey));
    }

    public static ClusterSpec spec() {
        return spec(0);
    }

    /**
     * Returns a spec with three servers.
     *
     * @param adopted how many of them are adopted, starting with the first
     */
    static ClusterSpec spec(int adopted) {
        return spec(adopted, "192.168.5.200");
    }

    static ClusterSpec spec(int adopted, String api) {
        List<ClusterDraft.Node> nodes = List.of(1, 2, 3).stream()
                .map(i -> new ClusterDraft.Node(
                        "node" + i, "192.168.5.1" + i, "", "", "", ClusterDraft.Ssh.empty(), i <= adopted ? "yes" : ""))
                .toList();
        ClusterDraft draft = ClusterDraft.empty()
                .withName("home")
                .withNodes(nodes)
                .withNetwork(new ClusterDraft.Network(
                        "192.168.5.0/24",
                        "192.168.5.1",
                        "192.168.5.1",
                        "192.168.5.100-192.168.5.150",
                        api,
                        "192.168.5.201-192.168.5.220",
                        "192.168.5.201",
                        ""))
                .withSsh(new ClusterDraft.Ssh("homelab", "", "agent", "", "none", ""));
        return Objects.requireNonNull(ClusterDraftValidator.validate(draft).spec());
    }

    public StepPorts ports() {
        RemoteHosts hosts = port(
                RemoteHosts.class,
                (name, arguments) -> host(((dev.hearth.domain.cluster.SshAccess) arguments[0]).host()));
        KubernetesApiFactory apis = port(KubernetesApiFactory.class, (name, arguments) -> api((String) arguments[0]));
        LocalNetwork network = port(LocalNetwork.class, (name, arguments) -> apiResponse);
        return new StepPorts(
                hosts,
                apis,
                port(
                        dev.hearth.port.ArtifactRepository.class,
                        this::handleArtifactsCall,
                        "findDerived",
                        "storeDerived",
                        "findCached",
                        "recordReleases"),
                network,
                port(dev.hearth.port.KubeconfigStore.class, this::handleKubeconfigsCall),
                Path.of("kubeconfig"));
    }

    private @Nullable Object handleArtifactsCall(String name, Object[] arguments) {
        return switch (name) {
            case "findDerived" -> Optional.ofNullable(derivedCache.get((String) arguments[0]));
            case "storeDerived" -> derivedCache.put((String) arguments[0], (String) ((Supplier<?>) arguments[1]).get());
            case "findCached" -> Optional.empty();
            case "loadReleases" -> PINNED_RELEASES;
            case "recordReleases" -> pinnedReleases = Optional.of((Releases) arguments[1]);
            default -> null;
        };
    }

    private @Nullable Object handleKubeconfigsCall(String name, Object[] arguments) {
        if (name.equals("archive")) {
            archivedKubeconfigs.add((Path) arguments[0]);
        }
        return null;
    }

    private RemoteHost host(String address) {
        String node = "node" + address.substring(address.length() - 1);
        return port(RemoteHost.class, (name, arguments) -> {
            if (name.equals("upload")) {
                return commands.add(node + " upload " + arguments[1]);
            }
            RemoteCommand command = (RemoteCommand) arguments[0];
            String commandKey = command.name() + " " + command.arguments().getFirst();
            commands.add(node + " " + commandKey);
            if (command.name().equals("write-file")) {
                written.put(
                        command.arguments().getFirst(),
                        Objects.requireNonNull(command.input()).revealText());
            }
            String response = responses.getOrDefault(node + " " + commandKey, responses.get(commandKey));
            return response == null
                    ? new CommandResult(commandKey.startsWith("read-file") ? NodeCommands.EXIT_ABSENT : 0, "", "")
                    : new CommandResult(0, response, "");
        });
    }

    private KubernetesApi api(String address) {
        openedAddresses.add(address);
        return port(KubernetesApi.class, (name, arguments) -> {
            if (unreachable.contains(address)) {
                ProblemException failure = Problem.blocking(ProblemCode.API_UNREACHABLE, Map.of("address", address))
                        .withRetry(RetryHint.SOON)
                        .asException();
                if (name.equals("objects")) {
                    return port(KubernetesObjects.class, (call, object) -> {
                        throw failure;
                    });
                }
                throw failure;
            }
            return switch (name) {
                case "nodes" -> members;
                case "compare" ->
                    comparisons.getOrDefault(
                            ((KubernetesManifest) arguments[0]).ref().kind(), KubernetesApi.ApplyState.SAME);
                case "apply" ->
                    manifests.add((KubernetesManifest) arguments[0])
                            && appliedKinds.add(
                                    ((KubernetesManifest) arguments[0]).ref().kind());
                case "daemonSetRollout" ->
                    daemonSet ? Optional.of(new dev.hearth.domain.kubernetes.RolloutStatus(3, 3, 3)) : Optional.empty();
                case "leaseHolder" -> Optional.of("node1");
                case "objects" -> objects;
                default -> "v1";
            };
        });
    }

    static KubernetesNode member(String name, boolean ready, boolean voter) {
        return new KubernetesNode(
                name,
                Map.of("Ready", ready ? "True" : "False", "EtcdIsVoter", voter ? "True" : "False"),
                List.of(),
                "v1",
                Map.of());
    }

    static String unitState(String active) {
        return "LoadState=loaded\nUnitFileState=enabled\nActiveState=" + active + "\nSubState=x\nNRestarts=0\n";
    }

    @Override
    public <T> Optional<T> find(OutputKey<T> key) {
        return outputs.find(key);
    }

    @Override
    public void requireSucceeded(StepId on) {
        if (failed.contains(on)) {
            throw new UnmetDependencyException(on);
        }
    }

    @Override
    public void sleep(java.time.Duration time) {
        throw new UnsupportedOperationException("no step here waits in the middle");
    }

    @Override
    public boolean wasApplied() {
        return applyCalled;
    }

    @Override
    public void reportProgress(double fraction, String note) {
        // Progress is ignored.
    }

    @Override
    public void log(String line) {
        // Log lines are ignored.
    }
}

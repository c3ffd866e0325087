// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.argocd;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.OutputKey;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.engine.plan.RetryPolicy;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.engine.plan.StepOutputs;
import dev.hearth.manifest.ArgoCdManifests;
import dev.hearth.manifest.YamlDocuments;
import dev.hearth.port.GitRemote;
import dev.hearth.port.KubernetesApi;
import dev.hearth.port.KubernetesApiFactory;
import dev.hearth.port.KubernetesObjects;
import dev.hearth.provision.Components;
import dev.hearth.provision.context.OutputKeys;
import dev.hearth.provision.context.StepPorts;
import dev.hearth.provision.manifest.GitManaged;
import dev.hearth.provision.step.StepInfos;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** A fake cluster, Git host and step context for testing one step. The test supplies Argo CD's behaviour. */
final class FakeArgoCdEnvironment implements StepContext {
    static final GitTarget.Ssh TARGET = new GitTarget.Ssh("git@git.home:home.git", "main", null);
    static final KubernetesManifest TRAEFIK =
            ArgoCdManifests.configMap(new ObjectRef("v1", "ConfigMap", "traefik", "settings"), Map.of("a", "b"));
    final Map<ObjectRef, Map<String, Object>> objects = Collections.synchronizedMap(new LinkedHashMap<>());
    final Map<String, SortedMap<String, String>> branches = new TreeMap<>();
    /** The steps that a probe result relied on. */
    final List<StepId> reliedOn = new ArrayList<>();

    final List<String> actions = Collections.synchronizedList(new ArrayList<>());
    Optional<Problem> gitFailure = Optional.empty();
    Runnable onPause = () -> {};
    boolean applyCalled;
    /** Components whose step reports drift. */
    final Set<String> driftedComponents = new TreeSet<>();

    KubernetesManifest traefikManifest = TRAEFIK;
    List<KubernetesManifest> certManagerManifests = List.of();
    private int commits;
    private StepOutputs outputs = StepOutputs.of(OutputKeys.KUBECONFIG, Secret.of("kind: Config"));
    private final Path folder;

    FakeArgoCdEnvironment(Path folder) {
        this.folder = folder;
    }

    static ClusterSpec spec() {
        ClusterDraft draft = ClusterDraft.empty()
                .withName("home")
                .withNodes(
                        List.of(new ClusterDraft.Node("node1", "192.168.5.11", "", "", "", ClusterDraft.Ssh.empty())))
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
        return Objects.requireNonNull(ClusterDraftValidator.validate(draft).spec());
    }

    PlannedRepository repository() {
        return new PlannedRepository(TARGET, (target, clusterFolder) -> new FakeRemote(), folder);
    }

    GitTreeBuilder treeBuilder() {
        return new GitTreeBuilder(
                Components.ALL.inInstallOrder().stream()
                        .flatMap(component -> component.application().stream())
                        .toList(),
                List.of(
                        new FakeComponentStep("cert-manager", () -> certManagerManifests, this),
                        new FakeComponentStep("traefik", () -> List.of(traefikManifest), this)),
                repository(),
                spec(),
                ports());
    }

    StepPorts ports() {
        return new StepPorts(
                        unsupported(dev.hearth.port.RemoteHosts.class),
                        apis(),
                        unsupported(dev.hearth.port.ArtifactRepository.class),
                        unsupported(dev.hearth.port.LocalNetwork.class),
                        unsupported(dev.hearth.port.KubeconfigStore.class),
                        folder.resolve("kubeconfig"))
                .withGitOps(new ManagedGitOpsRepository(repository(), "home"));
    }

    StepInfo info() {
        return StepInfos.onCluster(StepId.of("cluster/tested"), "argo-cd", RetryPolicy.immediate("it"), List.of());
    }

    void put(KubernetesManifest manifest) {
        Map<String, Object> content = YamlDocuments.mutableContent(manifest);
        Map<String, Object> before = objects.get(manifest.ref());
        if (before != null && before.containsKey("status")) {
            content.put("status", before.get("status"));
        }
        objects.put(manifest.ref(), content);
    }

    /** Sets an Application's status, as Argo CD's controller would. */
    void setApplicationStatus(String name, String yaml) {
        Map<String, Object> application = objects.computeIfAbsent(
                ArgoCdManifests.application(name),
                ref -> YamlDocuments.parse("apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: "
                                + name + ", namespace: argocd}\n")
                        .getFirst());
        application.put(
                "status",
                YamlDocuments.parse("apiVersion: v1\nkind: Status\nmetadata: {name: x}\nstatus: " + yaml)
                        .getFirst()
                        .get("status"));
    }

    String textAt(ObjectRef ref, String... path) {
        return Optional.ofNullable(objects.get(ref))
                .flatMap(content -> new LiveObject(ref, content).text(path))
                .orElse("");
    }

    /** Runs a step as the engine does: probes, applies if needed, and probes again. */
    ProbeResult run(Step step) throws Exception {
        applyCalled = false;
        ProbeResult first = step.probe(this);
        if (first instanceof ProbeResult.Satisfied || first instanceof ProbeResult.Impossible) {
            return first;
        }
        applyCalled = true;
        step.apply(this);
        return step.probe(this);
    }

    private KubernetesApiFactory apis() {
        return (KubernetesApiFactory) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {KubernetesApiFactory.class},
                (proxy, method, args) -> api());
    }

    private KubernetesApi api() {
        return (KubernetesApi) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {KubernetesApi.class},
                (proxy, method, args) -> switch (method.getName()) {
                    case "apply" -> {
                        KubernetesManifest manifest = (KubernetesManifest) args[0];
                        actions.add("apply " + manifest.ref());
                        put(manifest);
                        yield null;
                    }
                    case "objects" -> new FakeObjects();
                    case "close" -> null;
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    private static <T> T unsupported(Class<T> port) {
        return port.cast(Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, (proxy, method, args) -> {
            throw new UnsupportedOperationException(method.getName());
        }));
    }

    private record FakeComponentStep(
            String component, Supplier<List<KubernetesManifest>> manifestSupplier, FakeArgoCdEnvironment environment)
            implements Step, GitManaged {
        @Override
        public StepInfo info() {
            return StepInfos.onCluster(
                    StepId.of("cluster/" + component), component, RetryPolicy.immediate("it"), List.of());
        }

        @Override
        public List<KubernetesManifest> manifests(StepContext context) {
            return manifestSupplier.get();
        }

        @Override
        public ProbeResult probe(StepContext context) {
            return environment.driftedComponents.contains(component)
                    ? new ProbeResult.Drifted("changed", List.of())
                    : ProbeResult.satisfied("");
        }

        @Override
        public void apply(StepContext context) {
            // Never called.
        }
    }

    private final class FakeObjects implements KubernetesObjects {
        @Override
        public Optional<LiveObject> get(ObjectRef ref) {
            return Optional.ofNullable(objects.get(ref)).map(content -> new LiveObject(ref, content));
        }

        @Override
        public List<LiveObject> list(String apiVersion, String kind, String namespace, String labels) {
            return objects.entrySet().stream()
                    .filter(entry -> entry.getKey().kind().equals(kind)
                            && (namespace.isEmpty()
                                    || entry.getKey().namespace().equals(namespace)))
                    .map(entry -> new LiveObject(entry.getKey(), entry.getValue()))
                    .toList();
        }

        @Override
        public void dryRunApply(KubernetesManifest manifest) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void annotate(ObjectRef ref, Map<String, String> annotations) throws ProblemException {
            Map<String, Object> object = objects.get(ref);
            if (object == null) {
                throw Problem.blocking(ProblemCode.API_REJECTED, Map.of("address", "test", "object", ref.toString()))
                        .asException();
            }
            annotations.forEach((key, value) -> actions.add("annotate " + ref + " " + key));
            YamlDocuments.mappingAt(object, "metadata", "annotations").putAll(annotations);
        }

        @Override
        public void cordon(String node) {
            throw new UnsupportedOperationException("no step here moves pods");
        }

        @Override
        public void uncordon(String node) {
            throw new UnsupportedOperationException("no step here moves pods");
        }

        @Override
        public void evict(ObjectRef pod) {
            throw new UnsupportedOperationException("no step here moves pods");
        }

        @Override
        public void delete(ObjectRef ref) {
            actions.add("delete " + ref);
            objects.remove(ref);
        }

        @Override
        public void forceDelete(ObjectRef ref) {
            delete(ref);
        }
    }

    private final class FakeRemote implements GitRemote {
        @Override
        public SortedMap<String, String> heads() throws ProblemException {
            failIfConfigured();
            SortedMap<String, String> heads = new TreeMap<>();
            branches.forEach((branch, files) -> heads.put(branch, files.getOrDefault("commit", "0123456789abcdef")));
            return heads;
        }

        @Override
        public SortedMap<String, String> files(String branch) {
            return new TreeMap<>(branches.getOrDefault(branch, new TreeMap<>()));
        }

        @Override
        public SortedMap<String, String> initialFiles() {
            return files("main");
        }

        @Override
        public String commit(String branch, Map<String, String> put, List<String> remove, String message) {
            SortedMap<String, String> files = branches.computeIfAbsent(
                    branch, any -> new TreeMap<>(branches.getOrDefault("main", new TreeMap<>())));
            files.putAll(put);
            files.keySet().removeAll(remove);
            actions.add("push " + branch);
            return "commit" + ++commits;
        }

        @Override
        public Optional<String> publicKey() {
            return Optional.of("ssh-ed25519 AAAA hearth home");
        }

        @Override
        public Map<String, Secret> readCredential() {
            return Map.of("url", Secret.of(TARGET.url()));
        }

        @Override
        public Optional<String> hostKey() {
            return Optional.empty();
        }

        @Override
        public void close() {
            // Nothing to close.
        }

        private void failIfConfigured() throws ProblemException {
            if (gitFailure.isPresent()) {
                throw gitFailure.get().asException();
            }
        }
    }

    @Override
    public <T> Optional<T> find(OutputKey<T> key) {
        return outputs.find(key);
    }

    @Override
    public void requireSucceeded(StepId on) {
        reliedOn.add(on);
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
    public void sleep(Duration time) {
        onPause.run();
    }

    @Override
    public void log(String line) {
        // Log lines are ignored.
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.manifest;

import static dev.hearth.provision.context.FakePorts.port;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.OutputKey;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepId;
import dev.hearth.manifest.YamlDocuments;
import dev.hearth.port.ArtifactRepository;
import dev.hearth.port.KubeconfigStore;
import dev.hearth.port.KubernetesApi;
import dev.hearth.port.KubernetesApiFactory;
import dev.hearth.port.KubernetesObjects;
import dev.hearth.port.LocalNetwork;
import dev.hearth.port.RemoteHosts;
import dev.hearth.provision.context.GitOpsRepository;
import dev.hearth.provision.context.OutputKeys;
import dev.hearth.provision.context.StepPorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A fake API server at the VIP for testing one step. The test supplies comparison results; applied objects are
 * recorded.
 */
final class FakeManifestApi implements StepContext {
    final Map<ObjectRef, KubernetesApi.ApplyState> comparisons = new ConcurrentHashMap<>();
    final Map<ObjectRef, LiveObject> live = new HashMap<>();
    final List<ObjectRef> comparedRefs = Collections.synchronizedList(new ArrayList<>());
    final List<ObjectRef> applied = Collections.synchronizedList(new ArrayList<>());
    /** The file states of objects that Argo CD tracks. */
    final Map<ObjectRef, GitOpsRepository.FileState> fileStates = new HashMap<>();

    final List<ObjectRef> committed = new ArrayList<>();
    /** Removals and pauses, in order. */
    final List<String> events = new ArrayList<>();
    /** Runs whenever a step pauses while applying. */
    Runnable onPause = () -> {
        throw new UnsupportedOperationException("no step here waits in the middle");
    };

    final List<ObjectRef> annotated = new ArrayList<>();
    /** The status of the only pod, as YAML. */
    String podStatus = "";

    @Nullable
    Problem dryRunFailure;

    boolean applyCalled;
    /** How long a comparison takes. */
    java.time.Duration latency = java.time.Duration.ZERO;

    static ClusterSpec spec() {
        ClusterDraft draft = ClusterDraft.empty()
                .withName("home")
                .withNodes(
                        List.of(new ClusterDraft.Node("node1", "192.168.5.11", "", "", "", ClusterDraft.Ssh.empty())))
                .withNetwork(new ClusterDraft.Network(
                        "192.168.5.0/24",
                        "192.168.5.1",
                        "192.168.5.1",
                        "",
                        "192.168.5.200",
                        "192.168.5.201-192.168.5.220",
                        "192.168.5.201",
                        ""))
                .withSsh(new ClusterDraft.Ssh("homelab", "", "agent", "", "none", ""));
        return Objects.requireNonNull(ClusterDraftValidator.validate(draft).spec());
    }

    /** Adds a live object. */
    void putLive(ObjectRef ref, Map<String, Object> content) {
        live.put(ref, new LiveObject(ref, content));
    }

    StepPorts ports() {
        KubernetesApiFactory apis = port(KubernetesApiFactory.class, (name, arguments) -> {
            if (!"192.168.5.200".equals(arguments[0])) {
                throw new AssertionError("asked at " + arguments[0]);
            }
            return port(KubernetesApi.class, this::handleCall);
        });
        return new StepPorts(
                port(RemoteHosts.class, FakeManifestApi::unexpectedCall),
                apis,
                port(ArtifactRepository.class, FakeManifestApi::unexpectedCall),
                port(LocalNetwork.class, FakeManifestApi::unexpectedCall),
                port(KubeconfigStore.class, FakeManifestApi::unexpectedCall),
                Path.of("kubeconfig"),
                gitOps());
    }

    GitOpsRepository gitOps() {
        return new GitOpsRepository() {
            @Override
            public Map<ObjectRef, FileState> statesForUpdate(List<TrackedObject> objects) {
                return objects.stream()
                        .map(each -> each.desired().ref())
                        .collect(Collectors.toMap(
                                ref -> ref, ref -> fileStates.getOrDefault(ref, FileState.USER_MODIFIED)));
            }

            @Override
            public Set<ObjectRef> removed(List<ObjectRef> objects) {
                return objects.stream()
                        .filter(ref -> fileStates.get(ref) == FileState.USER_MODIFIED)
                        .collect(Collectors.toSet());
            }

            @Override
            public void write(List<TrackedObject> objects) {
                objects.forEach(each -> committed.add(each.desired().ref()));
            }

            @Override
            public Map<ObjectRef, FileState> statesForRemoval(List<ObsoleteObject> objects) {
                return fileStates;
            }

            @Override
            public void remove(List<ObsoleteObject> objects) {
                objects.forEach(each -> events.add("unwrite " + each.ref()));
            }
        };
    }

    private Object handleCall(String name, Object[] arguments) throws Exception {
        return switch (name) {
            case "objects" -> port(KubernetesObjects.class, this::handleCall);
            case "get" -> Optional.ofNullable(live.get((ObjectRef) arguments[0]));
            case "compare" -> {
                ObjectRef ref = ((KubernetesManifest) arguments[0]).ref();
                comparedRefs.add(ref);
                if (!latency.isZero()) {
                    Thread.sleep(latency);
                }
                yield comparisons.getOrDefault(ref, KubernetesApi.ApplyState.SAME);
            }
            case "apply" -> {
                ObjectRef ref = ((KubernetesManifest) arguments[0]).ref();
                applied.add(ref);
                comparisons.remove(ref);
                yield null;
            }
            case "delete" -> {
                events.add("delete " + arguments[0]);
                live.remove((ObjectRef) arguments[0]);
                yield null;
            }
            case "annotate" -> {
                annotated.add((ObjectRef) arguments[0]);
                yield null;
            }
            case "list" ->
                podStatus.isEmpty()
                        ? List.of()
                        : List.of(new LiveObject(
                                new ObjectRef("v1", "Pod", "traefik", "traefik-1"),
                                YamlDocuments.parse("apiVersion: v1\nkind: Pod\nmetadata: {name: traefik-1}\nstatus: "
                                                + podStatus + "\n")
                                        .getFirst()));
            case "dryRunApply" -> {
                if (dryRunFailure != null) {
                    throw dryRunFailure.asException();
                }
                yield null;
            }
            default -> unexpectedCall(name, arguments);
        };
    }

    private static Object unexpectedCall(String name, Object[] arguments) {
        throw new AssertionError("nobody needs " + name);
    }

    @Override
    public <T> Optional<T> find(OutputKey<T> key) {
        return key.equals(OutputKeys.KUBECONFIG)
                ? Optional.of(key.type().cast(Secret.of("kind: Config")))
                : Optional.empty();
    }

    @Override
    public void requireSucceeded(StepId on) {
        throw new AssertionError("relies on " + on);
    }

    @Override
    public void sleep(java.time.Duration time) {
        events.add("sleep");
        onPause.run();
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

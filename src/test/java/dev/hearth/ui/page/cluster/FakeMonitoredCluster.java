// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.adapter.storage.InMemorySecretStore;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterHealth;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.EtcdSnapshotListing;
import dev.hearth.domain.cluster.LastHealthCheck;
import dev.hearth.domain.cluster.LocalVolume;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Quorum;
import dev.hearth.domain.cluster.ValidationResult;
import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.platform.CertificateSource;
import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.platform.RecoverySpec;
import dev.hearth.domain.platform.ReplicaIncrease;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Releases;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.i18n.Texts;
import dev.hearth.port.ClusterStore;
import dev.hearth.port.NodeWatch;
import dev.hearth.port.SecretStore;
import dev.hearth.ui.ClusterOperations;
import dev.hearth.ui.Workbench;
import dev.hearth.ui.Workbench.PreparedPlan;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.page.run.ScriptedRun;
import dev.hearth.ui.testing.FakeRemoteHosts;
import dev.hearth.ui.wizard.PageContext;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A fake cluster with a manual clock. The test controls the results of dry runs and the responses of the API server.
 */
final class FakeMonitoredCluster {
    static final PlatformSpec PLATFORM = new PlatformSpec(
            "home.example.com",
            new CertificateSource.PrivateCa(),
            new GitTarget.None(),
            new RecoverySpec("/home/me/homelab.kit.age", "USB stick", null),
            List.of(),
            false);
    PreparedPlan prepared;
    final DraftModel draft;
    /** Listeners of the dry runs that were started. {@link #completeDryRun} sends its events to the last one. */
    final List<Consumer<JournalEntry>> dryRunListeners = new ArrayList<>();

    final List<RunEvent.CancelMode> cancels = new ArrayList<>();
    final List<Consumer<NodeWatch.Snapshot>> watchers = new ArrayList<>();
    final List<Duration> delays = new ArrayList<>();
    final List<Runnable> scheduled = new ArrayList<>();
    /** The operations that were called, with their arguments. */
    final List<String> calls = new ArrayList<>();
    /** The health checks saved for the cluster list. */
    final List<LastHealthCheck> savedHealthChecks = new ArrayList<>();

    int planCount;
    int healthCheckCount;
    Optional<Problem> failure = Optional.empty();
    ClusterHealth health;
    EtcdSnapshotListing snapshots = new EtcdSnapshotListing(List.of(), Map.of());
    /** The local volumes reported for every node. */
    List<LocalVolume> volumes = List.of();

    List<ReplicaIncrease> replicaSuggestions = List.of();
    final FakeRemoteHosts hosts = new FakeRemoteHosts();
    final SecretStore secrets = new InMemorySecretStore(Map.of());
    /** The journal of earlier runs. */
    List<JournalEntry> journal = List.of();
    /** The k3s version of the nodes reported by {@link #reportNodes}. */
    String version = "v1.36.3+k3s1";

    Instant now = ScriptedRun.START;
    private long seq;

    FakeMonitoredCluster(int servers) {
        this(servers, null);
    }

    /**
     * Creates the cluster.
     *
     * @param platform the plan's platform, or null for the control plane only
     */
    FakeMonitoredCluster(int servers, @Nullable PlatformSpec platform) {
        prepared = new ScriptedRun(servers).prepared;
        ClusterSpec base = prepared.spec();
        ClusterSpec spec = new ClusterSpec(
                base.name(),
                base.addresses(),
                base.apiName(),
                base.nodes(),
                platform,
                base.sources(),
                base.order(),
                base.decisions());
        draft = new DraftModel(ignored -> new ValidationResult(spec, List.of()), ClusterDraft.empty());
        health = new ClusterHealth(true, new Quorum(servers), servers, Set.of(), true, Map.of());
    }

    PageContext context() {
        return new PageContext(
                workbench(), draft, Texts.forLocale(Locale.ENGLISH), Runnable::run, Runnable::run, () -> now);
    }

    ClusterViewModel createViewModel(double random) {
        return new ClusterViewModel(
                context(),
                (wait, task) -> {
                    delays.add(wait);
                    scheduled.add(task);
                    return () -> scheduled.remove(task);
                },
                () -> random);
    }

    @SuppressWarnings("unchecked")
    private Workbench workbench() {
        ClusterOperations operations = (ClusterOperations) Proxy.newProxyInstance(
                ClusterOperations.class.getClassLoader(),
                new Class<?>[] {ClusterOperations.class},
                (proxy, method, arguments) -> {
                    if (!method.getName().equals("health")) {
                        if (failure.isPresent()) {
                            throw failure.get().asException();
                        }
                        if (method.getName().equals("snapshots")) {
                            return snapshots;
                        }
                        if (method.getName().equals("localVolumes")) {
                            return volumes;
                        }
                        if (method.getName().equals("suggestReplicaIncreases")) {
                            return replicaSuggestions;
                        }
                        calls.add(method.getName()
                                + Arrays.stream(arguments)
                                        .skip(1)
                                        .map(each -> " " + (each instanceof NodeSpec node ? node.name() : each))
                                        .collect(Collectors.joining()));
                        return method.getName().equals("pushReplicaIncrease")
                                ? Optional.of("abc1234")
                                : method.getReturnType() == void.class ? null : prepared;
                    }
                    healthCheckCount++;
                    return health;
                });
        ClusterStore clusters = (ClusterStore) Proxy.newProxyInstance(
                ClusterStore.class.getClassLoader(),
                new Class<?>[] {ClusterStore.class},
                (proxy, method, arguments) -> {
                    assertEquals("recordHealthCheck", method.getName());
                    savedHealthChecks.add((LastHealthCheck) arguments[1]);
                    return null;
                });
        return (Workbench) Proxy.newProxyInstance(
                Workbench.class.getClassLoader(),
                new Class<?>[] {Workbench.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "history" -> journal;
                    case "hosts" -> hosts;
                    case "secrets" -> secrets;
                    case "prepare" -> plan((ClusterSpec) arguments[0]);
                    case "start" -> startDryRun((RunEvent.Mode) arguments[1], (Consumer<JournalEntry>) arguments[2]);
                    case "watchNodes" -> watch((Consumer<NodeWatch.Snapshot>) arguments[1]);
                    case "operations" -> operations;
                    case "clusters" -> clusters;
                    case "check" -> new ValidationResult(prepared.spec(), List.of());
                    case "clock" -> (InstantSource) () -> now;
                    default -> throw new UnsupportedOperationException(method.toString());
                });
    }

    /** Makes this Hearth release bundle a different kube-vip version than the cluster runs. */
    void setNewestKubeVip(String kubeVip) {
        Releases current = prepared.releases();
        prepared = new PreparedPlan(
                prepared.spec(),
                current,
                new Releases(
                        current.k3s(),
                        new Releases.KubeVip(kubeVip, current.kubeVip().image()),
                        current.components()),
                prepared.plan(),
                prepared.operation());
    }

    private PreparedPlan plan(ClusterSpec spec) throws ProblemException {
        planCount++;
        if (failure.isPresent()) {
            throw failure.get().asException();
        }
        return prepared;
    }

    private NodeWatch watch(Consumer<NodeWatch.Snapshot> watcher) {
        watchers.add(watcher);
        return () -> watchers.remove(watcher);
    }

    private Workbench.ActiveRun startDryRun(RunEvent.Mode mode, Consumer<JournalEntry> listener) {
        if (mode != RunEvent.Mode.DRY_RUN) {
            throw new AssertionError("a look changes nothing");
        }
        dryRunListeners.add(listener);
        return new Workbench.ActiveRun() {
            @Override
            public void cancel(RunEvent.CancelMode cancel) {
                cancels.add(cancel);
            }

            @Override
            public RunEvent.Outcome await() {
                return RunEvent.Outcome.READY;
            }
        };
    }

    void emit(RunEvent event) {
        dryRunListeners.getLast().accept(new JournalEntry(++seq, now, event));
    }

    /** Completes the dry run successfully. Every step without an override is satisfied. */
    void completeDryRun(Map<String, RunEvent> overrides) {
        emit(new RunEvent.RunStarted(prepared.plan().fingerprint(), RunEvent.Mode.DRY_RUN, stepIds()));
        for (StepId id : stepIds()) {
            emit(new RunEvent.StepProbing(id));
            emit(overrides.getOrDefault(id.value(), new RunEvent.StepSatisfied(id, "as planned")));
        }
        emit(new RunEvent.RunEnded(RunEvent.Outcome.READY, Duration.ofSeconds(4)));
    }

    List<StepId> stepIds() {
        return prepared.plan().steps().stream().map(step -> step.info().id()).toList();
    }

    static RunEvent failed(String id, Problem problem) {
        return new RunEvent.StepFailed(StepId.of(id), problem);
    }

    static RunEvent skipped(String id, String cause) {
        return new RunEvent.StepSkipped(StepId.of(id), StepId.of(cause));
    }

    static RunEvent drifted(String id, String node) {
        return new RunEvent.StepWouldAct(
                StepId.of(id),
                "other",
                List.of(new PlannedChange(PlannedChange.Verb.WRITE, "/etc/rancher/k3s/config.yaml", node)),
                true);
    }

    /** Reports the nodes through the watch, given the value of each node's Ready condition, such as {@code True}. */
    void reportNodes(String... ready) {
        List<KubernetesNode> nodes = new ArrayList<>();
        for (int i = 0; i < ready.length; i++) {
            nodes.add(new KubernetesNode(
                    "node" + (i + 1),
                    Map.of("Ready", ready[i], "EtcdIsVoter", "True"),
                    List.of("192.168.5.1" + (i + 1)),
                    version,
                    Map.of("node-role.kubernetes.io/control-plane", "true")));
        }
        watchers.getLast().accept(new NodeWatch.Snapshot(nodes, Optional.empty()));
    }

    void reportApiError(Problem problem) {
        watchers.getLast().accept(new NodeWatch.Snapshot(List.of(), Optional.of(problem)));
    }

    /** Advances the clock and runs all scheduled tasks. */
    void advanceTime(Duration time) {
        now = now.plus(time);
        List<Runnable> due = List.copyOf(scheduled);
        scheduled.clear();
        due.forEach(Runnable::run);
    }

    int ordinal(String id) {
        return prepared.plan().ordinal(StepId.of(id)).orElseThrow();
    }
}

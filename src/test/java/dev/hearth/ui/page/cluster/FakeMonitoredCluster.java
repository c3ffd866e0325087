// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.adapter.storage.InMemorySecretStore;
import dev.hearth.application.Adapters;
import dev.hearth.application.BuildCluster;
import dev.hearth.application.CheckHealth;
import dev.hearth.application.CheckRecoveryKit;
import dev.hearth.application.IncreaseReplicas;
import dev.hearth.application.ManageSnapshots;
import dev.hearth.application.RemoveNode;
import dev.hearth.application.RepairCluster;
import dev.hearth.application.RotateSealingKey;
import dev.hearth.application.TestFailover;
import dev.hearth.application.UninstallCluster;
import dev.hearth.application.UpgradeCluster;
import dev.hearth.application.UseCases;
import dev.hearth.application.WatchNodes;
import dev.hearth.application.run.ActiveRun;
import dev.hearth.application.run.JournalStore;
import dev.hearth.application.run.LogLine;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.application.run.RunPreparedPlan;
import dev.hearth.bootstrap.ForwardingAdapters;
import dev.hearth.domain.cluster.AcceptedRemovalRisks;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterHealth;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.EtcdSnapshotListing;
import dev.hearth.domain.cluster.LastHealthCheck;
import dev.hearth.domain.cluster.LocalVolume;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Quorum;
import dev.hearth.domain.cluster.ValidationResult;
import dev.hearth.domain.component.ComponentInfo;
import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.message.StepObservation;
import dev.hearth.domain.platform.CertificateSource;
import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.platform.RecoveryKitSpec;
import dev.hearth.domain.platform.ReplicaIncrease;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Releases;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.i18n.Texts;
import dev.hearth.port.NodeWatch;
import dev.hearth.port.RemoteHosts;
import dev.hearth.port.SecretStore;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.page.run.ScriptedRun;
import dev.hearth.ui.testing.FixedJournals;
import dev.hearth.ui.testing.IdleHomelab;
import dev.hearth.ui.testing.OnDemandHosts;
import dev.hearth.ui.testing.ScriptedRunPlan;
import dev.hearth.ui.window.ViewModelFactory;
import dev.hearth.ui.wizard.PageContext;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A fake cluster with a manual clock. The test controls the results of dry runs and the responses of the API server.
 */
final class FakeMonitoredCluster {
    static final PlatformSpec PLATFORM = new PlatformSpec(
            "home.example.com",
            new CertificateSource.PrivateCa(),
            new GitTarget.None(),
            new RecoveryKitSpec("/home/me/homelab.kit.age", "USB stick", null),
            List.of(),
            false);
    PreparedPlan prepared;
    final DraftModel draft;
    /** Listeners of the dry runs that were started. {@link #completeDryRun} sends its events to the last one. */
    final List<Consumer<JournalEntry>> dryRunListeners = new ArrayList<>();

    final List<RunEvent.CancelMode> cancels = new ArrayList<>();
    final List<Consumer<NodeWatch.Snapshot>> watchers = new ArrayList<>();
    final List<Duration> delays = new ArrayList<>();
    final List<Scheduled> scheduled = new ArrayList<>();
    /** The maintenance operations that were called, with their arguments. */
    final List<String> calls = new ArrayList<>();
    /** The health checks saved for the cluster list. */
    final List<LastHealthCheck> savedHealthChecks = new ArrayList<>();

    int planCount;
    int healthCheckCount;
    /** Runs after the next health check has determined its result, and before it returns. */
    Runnable duringNextHealthCheck = () -> {};

    Optional<Problem> failure = Optional.empty();
    ClusterHealth health;
    Optional<Problem> healthFailure = Optional.empty();

    /** The components that are known before a plan has been created. */
    List<ComponentInfo> components = List.of();

    EtcdSnapshotListing snapshots = new EtcdSnapshotListing(List.of(), Map.of());
    /** The local volumes reported for every node. */
    List<LocalVolume> volumes = List.of();

    List<ReplicaIncrease> replicaSuggestions = List.of();
    final OnDemandHosts hosts = new OnDemandHosts();
    final SecretStore secrets = new InMemorySecretStore(Map.of());
    /** The journal of earlier runs. */
    List<JournalEntry> journal = List.of();
    /** The k3s version of the nodes reported by {@link #reportNodes}. */
    String version = "v1.36.3+k3s1";

    Instant now = ScriptedRun.START;
    private long seq;

    record Scheduled(Instant due, Runnable task) {}

    FakeMonitoredCluster(int servers) {
        this(servers, null);
    }

    /**
     * Creates the cluster.
     *
     * @param platform the platform components to plan, or null for the control plane only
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
        return new PageContext(draft, Texts.forLocale(Locale.ENGLISH), Runnable::run, Runnable::run, () -> now);
    }

    ClusterViewModel createViewModel(double random) {
        return new ViewModelFactory(adapters())
                .cluster(
                        context(),
                        (wait, task) -> {
                            delays.add(wait);
                            Scheduled entry = new Scheduled(now.plus(wait), task);
                            scheduled.add(entry);
                            return () -> scheduled.remove(entry);
                        },
                        () -> random);
    }

    Adapters adapters() {
        return new ForwardingAdapters(IdleHomelab.ADAPTERS) {
            @Override
            public SecretStore secrets() {
                return secrets;
            }

            @Override
            public RemoteHosts hosts() {
                return hosts;
            }

            @Override
            public JournalStore journals() {
                return new FixedJournals(cluster -> journal);
            }

            @Override
            public InstantSource clock() {
                return () -> now;
            }

            @Override
            public UseCases useCases() {
                Adapters adapters = this;
                return new UseCases(adapters) {
                    @Override
                    public BuildCluster buildCluster() {
                        return new BuildCluster(ports) {
                            @Override
                            public PreparedPlan plan(ClusterSpec spec) throws ProblemException {
                                return planBuild();
                            }
                        };
                    }

                    @Override
                    public RunPreparedPlan runPlan() {
                        return new ScriptedRunPlan(adapters) {
                            @Override
                            public ActiveRun start(
                                    PreparedPlan plan,
                                    RunEvent.Mode mode,
                                    Consumer<JournalEntry> listener,
                                    Consumer<LogLine> log) {
                                assertEquals(RunEvent.Mode.DRY_RUN, mode);
                                dryRunListeners.add(listener);
                                return finishedRun(cancels::add);
                            }
                        };
                    }

                    @Override
                    public WatchNodes watchNodes() {
                        return new WatchNodes(ports) {
                            @Override
                            public NodeWatch start(ClusterSpec spec, Consumer<NodeWatch.Snapshot> listener) {
                                return watch(listener);
                            }
                        };
                    }

                    @Override
                    public CheckHealth checkHealth() {
                        return new CheckHealth(ports, adapters.clusters()) {
                            @Override
                            public List<ComponentInfo> components(ClusterSpec spec) {
                                return components;
                            }

                            @Override
                            public ClusterHealth check(ClusterSpec spec) throws ProblemException {
                                healthCheckCount++;
                                if (healthFailure.isPresent()) {
                                    throw healthFailure.get().asException();
                                }
                                ClusterHealth result = health;
                                Runnable hook = duringNextHealthCheck;
                                duringNextHealthCheck = () -> {};
                                hook.run();
                                return result;
                            }

                            @Override
                            public void saveResult(String cluster, LastHealthCheck result) {
                                savedHealthChecks.add(result);
                            }
                        };
                    }

                    @Override
                    public RemoveNode removeNode() {
                        return new RemoveNode(ports, adapters.planFiles(), adapters.clusters()) {
                            @Override
                            public List<Problem> validateRemainingPlan(ClusterDraft plan, String node) {
                                return List.of();
                            }

                            @Override
                            public List<LocalVolume> localVolumes(ClusterSpec spec, NodeSpec node)
                                    throws ProblemException {
                                return answer(volumes);
                            }

                            @Override
                            public PreparedPlan plan(
                                    ClusterSpec spec, NodeSpec node, AcceptedRemovalRisks risks, Optional<Path> file)
                                    throws ProblemException {
                                return recordCall("removeNode " + node.name() + " " + risks + " " + file);
                            }
                        };
                    }

                    @Override
                    public UninstallCluster uninstallCluster() {
                        return new UninstallCluster(ports, adapters.clusters(), adapters.kubeconfigs()) {
                            @Override
                            public PreparedPlan plan(ClusterSpec spec) throws ProblemException {
                                return recordCall("uninstall");
                            }
                        };
                    }

                    @Override
                    public TestFailover testFailover() {
                        return new TestFailover(ports) {
                            @Override
                            public PreparedPlan plan(ClusterSpec spec) throws ProblemException {
                                return recordCall("testFailover");
                            }
                        };
                    }

                    @Override
                    public RepairCluster repairCluster() {
                        return new RepairCluster(ports) {
                            @Override
                            public PreparedPlan plan(ClusterSpec spec) throws ProblemException {
                                return recordCall("repair");
                            }
                        };
                    }

                    @Override
                    public RotateSealingKey rotateSealingKey() {
                        return new RotateSealingKey(ports) {
                            @Override
                            public PreparedPlan plan(ClusterSpec spec) throws ProblemException {
                                return recordCall("rotateSealingKey");
                            }
                        };
                    }

                    @Override
                    public UpgradeCluster upgradeCluster() {
                        return new UpgradeCluster(ports) {
                            @Override
                            public PreparedPlan plan(ClusterSpec spec) throws ProblemException {
                                return recordCall("upgrade");
                            }
                        };
                    }

                    @Override
                    public ManageSnapshots manageSnapshots() {
                        return new ManageSnapshots(ports) {
                            @Override
                            public EtcdSnapshotListing list(ClusterSpec spec) throws ProblemException {
                                return answer(snapshots);
                            }

                            @Override
                            public PreparedPlan planSnapshot(ClusterSpec spec) throws ProblemException {
                                return recordCall("takeSnapshot");
                            }

                            @Override
                            public PreparedPlan planRestore(ClusterSpec spec, String snapshot) throws ProblemException {
                                return recordCall("restore " + snapshot);
                            }
                        };
                    }

                    @Override
                    public CheckRecoveryKit checkRecoveryKit() {
                        return new CheckRecoveryKit(ports, adapters.recoveryKits(), secrets, adapters.clusters()) {
                            @Override
                            public PreparedPlan plan(ClusterSpec spec, Path kit, SecretRef passphrase)
                                    throws ProblemException {
                                return recordCall("verifyRecoveryKit " + kit + " " + passphrase);
                            }
                        };
                    }

                    @Override
                    public IncreaseReplicas increaseReplicas() {
                        return new IncreaseReplicas(ports, adapters.clusters()) {
                            @Override
                            public List<ReplicaIncrease> suggest(ClusterSpec spec) throws ProblemException {
                                return answer(replicaSuggestions);
                            }

                            @Override
                            public Optional<String> push(ClusterSpec spec, ReplicaIncrease.Target target)
                                    throws ProblemException {
                                recordCall("pushReplicaIncrease " + target);
                                return Optional.of("abc1234");
                            }

                            @Override
                            public void decline(ClusterSpec spec, ReplicaIncrease.Target target)
                                    throws ProblemException {
                                recordCall("declineReplicaIncrease " + target);
                            }
                        };
                    }
                };
            }
        };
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
                prepared.operation(),
                prepared.components());
    }

    private PreparedPlan planBuild() throws ProblemException {
        planCount++;
        return answer(prepared);
    }

    private PreparedPlan recordCall(String call) throws ProblemException {
        calls.add(answer(call));
        return prepared;
    }

    private <T> T answer(T value) throws ProblemException {
        if (failure.isPresent()) {
            throw failure.get().asException();
        }
        return value;
    }

    private NodeWatch watch(Consumer<NodeWatch.Snapshot> watcher) {
        watchers.add(watcher);
        return () -> watchers.remove(watcher);
    }

    void emit(RunEvent event) {
        dryRunListeners.getLast().accept(new JournalEntry(++seq, now, event));
    }

    /** Completes the dry run successfully. Every step without an override is satisfied. */
    void completeDryRun(Map<String, RunEvent> overrides) {
        emit(new RunEvent.RunStarted(prepared.plan().fingerprint(), RunEvent.Mode.DRY_RUN, stepIds()));
        for (StepId id : stepIds()) {
            emit(new RunEvent.StepProbing(id));
            emit(overrides.getOrDefault(
                    id.value(),
                    new RunEvent.StepSatisfied(id, StepObservation.of(LocalizableMessage.verbatim("as planned")))));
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
                LocalizableMessage.verbatim("other"),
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

    /** Advances the clock and runs the tasks that are then due. */
    void advanceTime(Duration time) {
        now = now.plus(time);
        List<Scheduled> due =
                scheduled.stream().filter(entry -> !entry.due().isAfter(now)).toList();
        scheduled.removeAll(due);
        due.forEach(entry -> entry.task().run());
    }

    int ordinal(String id) {
        return prepared.plan().ordinal(StepId.of(id)).orElseThrow();
    }
}

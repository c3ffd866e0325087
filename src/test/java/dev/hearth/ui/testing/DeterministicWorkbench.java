// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.bootstrap.PracticeWorkbench;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.StepOrder;
import dev.hearth.domain.cluster.ValidationResult;
import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.port.ArtifactRepository;
import dev.hearth.port.ClusterStore;
import dev.hearth.port.DnsCredentialTester;
import dev.hearth.port.FailureDiagnostics;
import dev.hearth.port.GitRemoteFactory;
import dev.hearth.port.Keychain;
import dev.hearth.port.KubeconfigStore;
import dev.hearth.port.LocalNetwork;
import dev.hearth.port.LocalSshSettings;
import dev.hearth.port.MacVendorLookup;
import dev.hearth.port.NetworkScanner;
import dev.hearth.port.NodeWatch;
import dev.hearth.port.PlanFileStore;
import dev.hearth.port.Preflight;
import dev.hearth.port.RecoveryKitStore;
import dev.hearth.port.RemoteHosts;
import dev.hearth.port.SecretStore;
import dev.hearth.ui.Workbench;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** The Practice homelab with the real plans and the real engine, driven by a clock that makes every run identical. */
public final class DeterministicWorkbench implements Workbench {
    /** The name of the engine thread that probes steps ahead of their turn. */
    private static final String SPECULATIVE_PROBE_THREAD = "scout";

    private final DeterministicClock clock;
    private final PracticeWorkbench practice;
    private final List<NodeWatch.Snapshot> snapshots = new CopyOnWriteArrayList<>();
    private volatile boolean diagnosed;
    private volatile Consumer<NodeWatch.Snapshot> nodeListener = snapshot -> {};

    public DeterministicWorkbench(DeterministicClock clock) {
        this.clock = clock;
        this.practice = PracticeWorkbench.create(clock);
    }

    /**
     * Starts concurrent steps one after another and disables speculative probes, whose progress depends on thread
     * timing.
     */
    private record SerializedStep(Step step, DeterministicClock clock) implements Step {
        @Override
        public StepInfo info() {
            return step.info();
        }

        @Override
        public ProbeResult probe(StepContext context) throws ProblemException, InterruptedException {
            if (SPECULATIVE_PROBE_THREAD.equals(Thread.currentThread().getName())) {
                return ProbeResult.needed("not its turn");
            }
            clock.sleep(Duration.ZERO);
            return step.probe(context);
        }

        @Override
        public List<PlannedChange> plannedChanges() {
            return step.plannedChanges();
        }

        @Override
        public void apply(StepContext context) throws ProblemException, InterruptedException {
            clock.sleep(Duration.ZERO);
            step.apply(context);
        }
    }

    /** Returns whether a failure has been diagnosed. */
    boolean wasDiagnosed() {
        return diagnosed;
    }

    @Override
    public List<JournalEntry> history(String cluster) {
        return practice.history(cluster);
    }

    @Override
    public PreparedPlan prepare(ClusterSpec spec) throws ProblemException, InterruptedException {
        PreparedPlan prepared = practice.prepare(spec);
        List<SerializedStep> steps = prepared.plan().steps().stream()
                .map(step -> new SerializedStep(step, clock))
                .toList();
        return new PreparedPlan(spec, prepared.releases(), Plan.of(steps, spec.order() == StepOrder.KEEP));
    }

    @Override
    public dev.hearth.ui.ClusterOperations operations() {
        return practice.operations();
    }

    @Override
    public ActiveRun start(
            PreparedPlan prepared, RunEvent.Mode mode, Consumer<JournalEntry> listener, Consumer<LogLine> log) {
        if (mode == RunEvent.Mode.DRY_RUN) {
            clock.onDryRunStarted();
        } else {
            clock.onRunStarted(prepared.plan());
        }
        return practice.start(
                prepared,
                mode,
                entry -> {
                    listener.accept(entry);
                    clock.onEntry(entry);
                },
                log);
    }

    @Override
    public boolean isPractice() {
        return true;
    }

    @Override
    public InstantSource clock() {
        return practice.clock();
    }

    @Override
    public void close() {
        practice.close();
    }

    @Override
    public ClusterDraft initialDraft() {
        return practice.initialDraft();
    }

    @Override
    public ClusterStore clusters() {
        return practice.clusters();
    }

    @Override
    public PlanFileStore planFiles() {
        return practice.planFiles();
    }

    @Override
    public SecretStore secrets() {
        return practice.secrets();
    }

    @Override
    public Keychain keychain() {
        return practice.keychain();
    }

    @Override
    public LocalSshSettings ssh() {
        return practice.ssh();
    }

    @Override
    public MacVendorLookup vendors() {
        return practice.vendors();
    }

    @Override
    public NetworkScanner networkScanner() {
        return practice.networkScanner();
    }

    @Override
    public LocalNetwork network() {
        return practice.network();
    }

    @Override
    public RecoveryKitStore recoveryKits() {
        return practice.recoveryKits();
    }

    @Override
    public RemoteHosts hosts() {
        return practice.hosts();
    }

    @Override
    public ArtifactRepository artifacts(String cluster) {
        return practice.artifacts(cluster);
    }

    @Override
    public KubeconfigStore kubeconfigs() {
        return practice.kubeconfigs();
    }

    @Override
    public Path kubeconfig(String cluster) {
        return practice.kubeconfig(cluster);
    }

    @Override
    public NodeWatch watchNodes(ClusterSpec spec, Consumer<NodeWatch.Snapshot> listener)
            throws ProblemException, InterruptedException {
        nodeListener = listener;
        return practice.watchNodes(spec, snapshot -> {
            snapshots.add(snapshot);
            listener.accept(snapshot);
        });
    }

    /** Repeats the last node snapshot with this node reported as unreachable. */
    void reportNodeOffline(String node) {
        NodeWatch.Snapshot last = snapshots.getLast();
        nodeListener.accept(new NodeWatch.Snapshot(
                last.nodes().stream()
                        .map(status -> status.name().equals(node) ? withUnknownConditions(status) : status)
                        .toList(),
                Optional.empty()));
    }

    private static KubernetesNode withUnknownConditions(KubernetesNode status) {
        Map<String, String> conditions = new TreeMap<>(status.conditions());
        conditions.replaceAll((condition, value) -> "Unknown");
        return new KubernetesNode(
                status.name(), conditions, status.internalIps(), status.kubeletVersion(), status.labels());
    }

    @Override
    public List<InjectableFault> faults() {
        return practice.faults();
    }

    @Override
    public Optional<SimulationSpeed> simulationSpeed() {
        return practice.simulationSpeed().or(() -> Optional.of(new FixedSimulationSpeed()));
    }

    @Override
    public Preflight preflight() {
        return practice.preflight();
    }

    @Override
    public FailureDiagnostics diagnosis() {
        return (spec, failures) -> {
            FailureDiagnostics.Observations result = practice.diagnosis().inspect(spec, failures);
            diagnosed = true;
            return result;
        };
    }

    @Override
    public Optional<Secret> adminPassword(String cluster) throws ProblemException {
        return practice.adminPassword(cluster);
    }

    @Override
    public void deleteAdminPassword(String cluster) throws ProblemException {
        practice.deleteAdminPassword(cluster);
    }

    @Override
    public GitRemoteFactory git() {
        return practice.git();
    }

    @Override
    public DnsCredentialTester dnsCredentialTests() {
        return practice.dnsCredentialTests();
    }

    @Override
    public ValidationResult check(ClusterDraft draft) {
        return practice.check(draft);
    }
}

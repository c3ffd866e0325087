// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.adapter.storage.InMemorySecretStore;
import dev.hearth.application.DeployKeySource;
import dev.hearth.application.UseCases;
import dev.hearth.application.practice.SimulationSpeed;
import dev.hearth.application.run.InMemoryJournalStore;
import dev.hearth.application.run.JournalStore;
import dev.hearth.application.run.NodeAccess;
import dev.hearth.application.run.RunPreparedPlan;
import dev.hearth.bootstrap.ForwardingAdapters;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.execution.EngineClock;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.port.ArtifactRepository;
import dev.hearth.port.ClusterStore;
import dev.hearth.port.DnsCredentialTester;
import dev.hearth.port.GitRemoteFactory;
import dev.hearth.port.Keychain;
import dev.hearth.port.KubeconfigStore;
import dev.hearth.port.KubernetesApi;
import dev.hearth.port.KubernetesApiFactory;
import dev.hearth.port.LocalNetwork;
import dev.hearth.port.LocalSshSettings;
import dev.hearth.port.NetworkScanner;
import dev.hearth.port.NodeWatch;
import dev.hearth.port.Preflight;
import dev.hearth.port.RecoveryKitStore;
import dev.hearth.port.RemoteHosts;
import dev.hearth.port.SecretStore;
import dev.hearth.port.SnapshotFileStore;
import dev.hearth.preflight.DnsCredentialVerifier;
import dev.hearth.preflight.LanScanner;
import dev.hearth.simulator.SimulatedHomelab;
import dev.hearth.simulator.fixture.RecordingKubernetesApis;
import dev.hearth.simulator.workstation.SimulatedSshConfig;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * The simulator's ports for UI tests, with decorators that record calls and inject failures. The use cases and the
 * engine are the real ones. Run events and node snapshots are delivered on the calling thread, so a test needs no
 * threads of its own.
 */
public final class InstrumentedAdapters extends ForwardingAdapters {
    public final OnDemandHosts hosts;
    public final SampleNetwork network;
    /** The real store, because the simulator's store already has the passwords that these tests ask for. */
    public final SecretStore secrets = new InMemorySecretStore();

    public final RecordingClusterStore store = new RecordingClusterStore();
    public ClusterStore clusters = store;
    /** Lists no hosts until a test adds some. */
    public final SimulatedSshConfig ssh =
            new SimulatedSshConfig(IdleHomelab.create(0).world(), SimulatedHomelab.USER);

    public final RecordingRecoveryKits recoveryKits;
    public final RecordingKeychain keychain = new RecordingKeychain();
    public final RecordingGitRemotes git;

    /**
     * Reports no findings unless a test replaces it, because most tests enter hosts that the simulator does not have.
     */
    public Preflight preflight = spec -> new Preflight.Report(UiSamples.NOW, List.of());

    public NetworkScanner networkScanner;
    public DnsCredentialTester dnsCredentialTests;
    public boolean practice;
    /** If present, the problem with which access to the releases fails, and so all planning. */
    public Optional<Problem> releasesProblem = Optional.empty();
    /** If present, the problem with which a run fails to acquire the cluster lock. */
    public Optional<Problem> lockProblem = Optional.empty();

    /** The modes of the runs that were started, in order. */
    public final List<RunEvent.Mode> runs = new CopyOnWriteArrayList<>();
    /** The listeners of the node watches that are open. */
    public final List<Consumer<NodeWatch.Snapshot>> watchers = new CopyOnWriteArrayList<>();

    private final SimulatedHomelab homelab;
    private final RecordingKubernetesApis apis;
    private final InMemoryJournalStore journals = new InMemoryJournalStore();

    /** Creates the adapters of a homelab with empty nodes. {@link UiSamples#simulatedDraft} is a plan for them. */
    public InstrumentedAdapters() {
        this(IdleHomelab.createForRuns());
    }

    /** Creates the adapters of a new session that lists a built cluster and reaches its homelab. */
    public InstrumentedAdapters(SimulatedCluster cluster) {
        this(cluster.adapters.homelab());
        ClusterDraft plan = cluster.draft.get();
        store.add(
                new ClusterStore.StoredCluster(
                        plan.name(),
                        UiSamples.NOW,
                        Optional.of(UiSamples.NOW),
                        plan.nodes().size(),
                        Optional.empty()),
                plan);
    }

    private InstrumentedAdapters(SimulatedHomelab homelab) {
        this(homelab, homelab.hosts(), homelab.apis());
    }

    InstrumentedAdapters(SimulatedHomelab homelab, RemoteHosts homelabHosts, KubernetesApiFactory homelabApis) {
        super(IdleHomelab.ADAPTERS);
        this.homelab = homelab;
        hosts = new OnDemandHosts(homelab.world(), homelabHosts);
        network = new SampleNetwork(homelab.network());

        ssh.setHasAgentKey(false);
        recoveryKits = new RecordingRecoveryKits(homelab.recoveryKits());
        git = new RecordingGitRemotes(homelab);
        networkScanner = new LanScanner(network, hosts, homelab.clock()::now);
        dnsCredentialTests = new DnsCredentialVerifier(
                homelab.dns(), homelab.nameServers(), homelab.clock()::now, homelab.clock()::sleep);
        apis = new RecordingKubernetesApis(homelabApis);
        apis.interceptWatches(this::deliverFirstSnapshot);
    }

    /** Stops the simulator's watch after one snapshot, because its polling would keep advancing the clock. */
    private NodeWatch deliverFirstSnapshot(KubernetesApi api, Consumer<NodeWatch.Snapshot> listener) {
        CompletableFuture<NodeWatch.Snapshot> first = new CompletableFuture<>();
        try (NodeWatch _ = api.watchNodes(first::complete)) {
            first.join();
        }
        listener.accept(first.join());
        watchers.add(listener);
        return () -> watchers.remove(listener);
    }

    /** Adds entries to a cluster's journal, as if earlier runs had written them. */
    public void addJournal(String cluster, List<JournalEntry> entries) {
        try (JournalStore.OpenJournal open = journals.open(cluster)) {
            open.journal().append(entries);
        } catch (ProblemException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public UseCases useCases() {
        return new UseCases(this) {
            @Override
            public RunPreparedPlan runPlan() {
                return new BlockingRunPlan(InstrumentedAdapters.this);
            }
        };
    }

    @Override
    public EngineClock engineClock() {
        return homelab.clock();
    }

    @Override
    public ArtifactRepository artifacts(String cluster) throws ProblemException {
        throwIfPresent(releasesProblem);
        return homelab.artifacts();
    }

    @Override
    public KubernetesApiFactory apis() {
        return apis;
    }

    @Override
    public KubeconfigStore kubeconfigs() {
        return homelab.kubeconfigs();
    }

    @Override
    public NodeAccess nodeAccess() {
        return new NodeAccess() {
            @Override
            public RemoteHosts hosts() {
                return hosts;
            }

            @Override
            public Consumer<JournalEntry> beginDryRun() {
                return entry -> {};
            }

            @Override
            public Lease beginRun(ClusterSpec spec) {
                return new Lease(() -> throwIfPresent(lockProblem), entry -> {}, () -> {});
            }

            @Override
            public void takeOver(ClusterSpec spec) {
                lockProblem = Optional.empty();
            }
        };
    }

    private static void throwIfPresent(Optional<Problem> problem) throws ProblemException {
        if (problem.isPresent()) {
            throw problem.get().asException();
        }
    }

    @Override
    public JournalStore journals() {
        return journals;
    }

    @Override
    public boolean isPractice() {
        return practice;
    }

    @Override
    public Optional<SimulationSpeed> simulationSpeed() {
        return practice ? Optional.of(new FixedSimulationSpeed()) : Optional.empty();
    }

    @Override
    public ClusterDraft initialDraft() {
        return practice ? UiSamples.draft() : ClusterDraft.empty();
    }

    @Override
    public ClusterDraft wizardDraft() {
        return practice ? super.wizardDraft() : ClusterDraft.empty();
    }

    @Override
    public ClusterStore clusters() {
        return clusters;
    }

    @Override
    public SecretStore secrets() {
        return secrets;
    }

    @Override
    public Keychain keychain() {
        return keychain;
    }

    @Override
    public LocalNetwork network() {
        return network;
    }

    @Override
    public LocalSshSettings ssh() {
        return ssh;
    }

    /** Reports progress one call at a time, because {@link SessionFixture} updates the page on the reporting thread. */
    @Override
    public NetworkScanner networkScanner() {
        Object lock = new Object();
        return (targets, nodes, progress) -> networkScanner.scan(targets, nodes, done -> {
            synchronized (lock) {
                progress.accept(done);
            }
        });
    }

    @Override
    public SnapshotFileStore snapshotFiles() {
        return homelab.snapshotFiles();
    }

    @Override
    public RecoveryKitStore recoveryKits() {
        return recoveryKits;
    }

    @Override
    public RemoteHosts hosts() {
        return hosts;
    }

    @Override
    public Preflight preflight() {
        return spec -> preflight.inspect(spec);
    }

    @Override
    public GitRemoteFactory git(DeployKeySource deployKeys) {
        return git;
    }

    @Override
    public DnsCredentialTester dnsCredentialTests() {
        return (request, listener) -> dnsCredentialTests.test(request, listener);
    }
}

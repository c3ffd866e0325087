// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import dev.hearth.adapter.download.ArtifactCache;
import dev.hearth.adapter.download.FirstSeenChecksums;
import dev.hearth.adapter.network.IeeeMacVendors;
import dev.hearth.adapter.storage.YamlPlanFiles;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.DownloadSources;
import dev.hearth.domain.cluster.ValidationResult;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Releases;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.execution.Engine;
import dev.hearth.engine.execution.EngineClock;
import dev.hearth.engine.execution.InMemoryJournal;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.engine.state.RunLimits;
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
import dev.hearth.preflight.DnsCredentialVerifier;
import dev.hearth.preflight.FailureDiagnosis;
import dev.hearth.preflight.LanScanner;
import dev.hearth.preflight.SshPreflight;
import dev.hearth.provision.argocd.PasswordFile;
import dev.hearth.provision.health.LocalKubeconfig;
import dev.hearth.simulator.SimulatedHomelab;
import dev.hearth.simulator.clock.AcceleratedClock;
import dev.hearth.simulator.fault.SimulatedFault;
import dev.hearth.support.VerificationCache;
import dev.hearth.ui.ClusterOperations;
import dev.hearth.ui.Workbench;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The workbench for Practice mode. The plans, engine and preflight checks are real; the homelab is simulated. */
public final class PracticeWorkbench implements Workbench {
    private final Path folder;
    private final SimulatedHomelab homelab;
    private final Optional<SimulationSpeed> speedControl;
    private final Map<String, InMemoryJournal> journals = new ConcurrentHashMap<>();
    private final VerificationCache verificationCache = VerificationCache.inMemory();
    private final List<NodeWatch> watches = new CopyOnWriteArrayList<>();

    private PracticeWorkbench(Path folder, Releases releases, EngineClock clock) {
        this.speedControl = clock instanceof AcceleratedClock scaledClock
                ? Optional.of(new PracticeSpeedControl(scaledClock))
                : Optional.empty();
        this.folder = folder;
        this.homelab = new SimulatedHomelab(clock, folder, releases);
        homelab.provideDefaultDnsCredential();
    }

    /** Creates a workbench on an empty homelab whose clock is accelerated for interactive use. */
    public static PracticeWorkbench create() {
        return create(AcceleratedClock.withDefaultSpeed());
    }

    /**
     * Creates a workbench on an empty homelab.
     *
     * @param clock the clock of the homelab and its runs
     */
    public static PracticeWorkbench create(EngineClock clock) {
        try {
            Path folder = Files.createTempDirectory("hearth-practice");
            Releases releases = new ArtifactCache(
                            folder.resolve("cache"),
                            FirstSeenChecksums.none(),
                            VerificationCache.inMemory(),
                            EngineClock.system())
                    .loadReleases(DownloadSources.upstream());
            return new PracticeWorkbench(folder, releases, clock);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ProblemException e) {
            throw new IllegalStateException("the built-in releases.yaml cannot be read", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Returns the simulated homelab, for example to inject faults. */
    public SimulatedHomelab homelab() {
        return homelab;
    }

    @Override
    public boolean isPractice() {
        return true;
    }

    @Override
    public InstantSource clock() {
        return homelab.clock()::now;
    }

    @Override
    public ClusterDraft initialDraft() {
        return homelab.draft();
    }

    @Override
    public ClusterStore clusters() {
        return homelab.clusters();
    }

    @Override
    public PlanFileStore planFiles() {
        return new YamlPlanFiles();
    }

    @Override
    public SecretStore secrets() {
        return homelab.secrets();
    }

    @Override
    public Keychain keychain() {
        return homelab.keychain();
    }

    @Override
    public LocalNetwork network() {
        return homelab.network();
    }

    @Override
    public RemoteHosts hosts() {
        return homelab.hosts();
    }

    @Override
    public RecoveryKitStore recoveryKits() {
        return homelab.recoveryKits();
    }

    @Override
    public ArtifactRepository artifacts(String cluster) {
        return homelab.artifacts();
    }

    @Override
    public KubeconfigStore kubeconfigs() {
        return homelab.kubeconfigs();
    }

    @Override
    public Path kubeconfig(String cluster) {
        return homelab.kubeconfig(cluster);
    }

    @Override
    public List<InjectableFault> faults() {
        return Arrays.stream(SimulatedFault.values())
                .<InjectableFault>map(fault -> new PracticeFaultSwitch(homelab, fault))
                .toList();
    }

    @Override
    public Optional<SimulationSpeed> simulationSpeed() {
        return speedControl;
    }

    @Override
    public Optional<Secret> adminPassword(String cluster) throws ProblemException {
        return PasswordFile.ofArgoCd(homelab.clusters().folder(cluster)).read();
    }

    @Override
    public void deleteAdminPassword(String cluster) throws ProblemException {
        PasswordFile.ofArgoCd(homelab.clusters().folder(cluster)).delete();
    }

    @Override
    public LocalSshSettings ssh() {
        return homelab.ssh();
    }

    @Override
    public NetworkScanner networkScanner() {
        return new LanScanner(homelab.network(), homelab.hosts(), clock());
    }

    @Override
    public MacVendorLookup vendors() {
        return new IeeeMacVendors();
    }

    @Override
    public Preflight preflight() {
        return new SshPreflight(homelab.hosts(), homelab.network(), clock());
    }

    @Override
    public FailureDiagnostics diagnosis() {
        return new FailureDiagnosis(preflight());
    }

    @Override
    public DnsCredentialTester dnsCredentialTests() {
        return new DnsCredentialVerifier(homelab.dns(), homelab.nameServers(), clock(), homelab.clock()::sleep);
    }

    @Override
    public GitRemoteFactory git() {
        return homelab.git();
    }

    @Override
    public NodeWatch watchNodes(ClusterSpec spec, Consumer<NodeWatch.Snapshot> listener)
            throws ProblemException, InterruptedException {
        NodeWatch watch = homelab.apis()
                .open(
                        spec.addresses().vip().toString(),
                        LocalKubeconfig.loadOrFetch(spec, planFactory().ports(spec), clock().instant()))
                .watchNodes(listener);
        watches.add(watch);
        return watch;
    }

    @Override
    public ValidationResult check(ClusterDraft draft) {
        return ClusterDraftValidator.validate(draft);
    }

    @Override
    public PreparedPlan prepare(ClusterSpec spec) throws ProblemException, InterruptedException {
        return planFactory().prepare(spec);
    }

    private WorkbenchPlanFactory planFactory() {
        return new WorkbenchPlanFactory(this, hosts(), homelab.apis(), verificationCache);
    }

    @Override
    public ClusterOperations operations() {
        return new WorkbenchOperations(planFactory());
    }

    @Override
    public List<JournalEntry> history(String cluster) {
        return journals.getOrDefault(cluster, new InMemoryJournal()).read();
    }

    @Override
    public ActiveRun start(
            PreparedPlan prepared, RunEvent.Mode mode, Consumer<JournalEntry> listener, Consumer<LogLine> log) {
        if (mode == RunEvent.Mode.DRY_RUN) {
            return startRun(prepared, mode, new InMemoryJournal(), listener, log);
        }
        String name = prepared.spec().name();
        return startRun(
                prepared,
                mode,
                journals.computeIfAbsent(name, any -> new InMemoryJournal()),
                entry -> {
                    if (entry.event() instanceof RunEvent.RunEnded ended && ended.outcome() == RunEvent.Outcome.READY) {
                        if (prepared.appliesClusterPlan()) {
                            homelab.markBuilt(name, entry.at());
                        }
                        prepared.releasesToPin().ifPresent(homelab::pinReleases);
                    }
                    listener.accept(entry);
                },
                log);
    }

    private ActiveRun startRun(
            PreparedPlan prepared,
            RunEvent.Mode mode,
            InMemoryJournal journal,
            Consumer<JournalEntry> listener,
            Consumer<LogLine> log) {
        return new TransientRun(new Engine(homelab.clock(), RunLimits.defaults())
                .start(
                        prepared.plan(),
                        mode,
                        journal,
                        listener,
                        line -> log.accept(LogLine.output(line.at(), line.step(), line.text(), prepared.plan()))));
    }

    @Override
    public void close() {
        watches.forEach(NodeWatch::close);
        try (Stream<Path> all = Files.walk(folder)) {
            List<Path> paths = all.sorted(Comparator.reverseOrder()).toList();
            for (Path path : paths) {
                Files.deleteIfExists(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

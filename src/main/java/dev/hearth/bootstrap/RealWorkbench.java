// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import dev.hearth.adapter.dns.DnsJavaNameServers;
import dev.hearth.adapter.dns.DnsProviderApis;
import dev.hearth.adapter.download.ArtifactCache;
import dev.hearth.adapter.git.DeployKeyLookup;
import dev.hearth.adapter.git.JGitRemotes;
import dev.hearth.adapter.keychain.SystemKeychain;
import dev.hearth.adapter.kubernetes.Fabric8ClusterApis;
import dev.hearth.adapter.network.IeeeMacVendors;
import dev.hearth.adapter.network.WorkstationNetwork;
import dev.hearth.adapter.recoverykit.AgeRecoveryKits;
import dev.hearth.adapter.ssh.JschRemoteHosts;
import dev.hearth.adapter.ssh.OpenSshEnvironment;
import dev.hearth.adapter.storage.AppFolders;
import dev.hearth.adapter.storage.FileJournal;
import dev.hearth.adapter.storage.FileVerificationCache;
import dev.hearth.adapter.storage.FolderClusterStore;
import dev.hearth.adapter.storage.InMemorySecretStore;
import dev.hearth.adapter.storage.LocalKubeconfigs;
import dev.hearth.adapter.storage.YamlPlanFiles;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.ValidationResult;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.execution.Engine;
import dev.hearth.engine.execution.EngineClock;
import dev.hearth.engine.execution.InMemoryJournal;
import dev.hearth.engine.execution.RunHandle;
import dev.hearth.engine.execution.StepLogLine;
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
import dev.hearth.support.VerificationCache;
import dev.hearth.ui.ClusterOperations;
import dev.hearth.ui.Workbench;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The workbench for a real homelab, with a real adapter behind every port. */
public final class RealWorkbench implements Workbench {
    private final Path home;
    private final AppFolders folders;
    private final FolderClusterStore clusters;
    private final SecretStore secrets = new InMemorySecretStore();
    private final LocalNetwork network = new WorkstationNetwork();
    private final LazyRemoteHosts hosts;
    private final CachingRemoteHosts cachingHosts;
    private final VerificationCache verificationCache;
    private final Fabric8ClusterApis apis;
    private final KubeconfigStore kubeconfigs;
    private final Lazy<GitRemoteFactory> git;
    private final Lazy<RecoveryKitStore> recoveryKits;
    private final ClusterLockRegistry clusterLocks;

    public RealWorkbench(AppFolders folders, Map<String, String> environment, Path home) {
        this.home = home;
        this.clusterLocks = new ClusterLockRegistry(folders.config());
        this.folders = folders;
        this.verificationCache = FileVerificationCache.load(folders.state().resolve("known-sums"));
        this.apis = new Fabric8ClusterApis(verificationCache);
        this.clusters = new FolderClusterStore(folders.clusters());
        this.hosts = new LazyRemoteHosts(
                new Lazy<>(() -> new JschRemoteHosts(secrets, folders.config().resolve("known_hosts"))));
        this.cachingHosts = new CachingRemoteHosts(hosts);
        this.git = new Lazy<>(
                () -> createGitRemotes((target, folder) -> planFactory().findDeployKey(target, folder)));
        this.kubeconfigs = new LocalKubeconfigs(environment, home);
        this.recoveryKits = new Lazy<>(() -> new AgeRecoveryKits(home));
    }

    /** Creates a workbench with the current user's environment and home folder. */
    public static RealWorkbench forCurrentUser(AppFolders folders) {
        return new RealWorkbench(folders, System.getenv(), Path.of(System.getProperty("user.home")));
    }

    @Override
    public boolean isPractice() {
        return false;
    }

    @Override
    public InstantSource clock() {
        return InstantSource.system();
    }

    @Override
    public ClusterDraft initialDraft() {
        return ClusterDraft.empty();
    }

    @Override
    public ClusterStore clusters() {
        return clusters;
    }

    @Override
    public PlanFileStore planFiles() {
        return new YamlPlanFiles();
    }

    @Override
    public SecretStore secrets() {
        return secrets;
    }

    @Override
    public Keychain keychain() {
        return new SystemKeychain(clusters);
    }

    @Override
    public LocalNetwork network() {
        return network;
    }

    @Override
    public RemoteHosts hosts() {
        return hosts;
    }

    @Override
    public RecoveryKitStore recoveryKits() {
        return recoveryKits.get();
    }

    @Override
    public ArtifactRepository artifacts(String cluster) throws ProblemException {
        return new ArtifactCache(folders.cache(), clusters.folder(cluster), verificationCache, EngineClock.system());
    }

    @Override
    public KubeconfigStore kubeconfigs() {
        return kubeconfigs;
    }

    @Override
    public Optional<Secret> adminPassword(String cluster) throws ProblemException {
        return PasswordFile.ofArgoCd(clusters.folder(cluster)).read();
    }

    @Override
    public void deleteAdminPassword(String cluster) throws ProblemException {
        PasswordFile.ofArgoCd(clusters.folder(cluster)).delete();
    }

    @Override
    public LocalSshSettings ssh() {
        return new OpenSshEnvironment(home);
    }

    @Override
    public NetworkScanner networkScanner() {
        return new LanScanner(network, hosts, clock());
    }

    @Override
    public MacVendorLookup vendors() {
        return new IeeeMacVendors();
    }

    @Override
    public Preflight preflight() {
        return new SshPreflight(hosts, network, clock());
    }

    @Override
    public FailureDiagnostics diagnosis() {
        return new FailureDiagnosis(preflight());
    }

    @Override
    public DnsCredentialTester dnsCredentialTests() {
        return new DnsCredentialVerifier(new DnsProviderApis(), new DnsJavaNameServers(), clock(), Thread::sleep);
    }

    @Override
    public GitRemoteFactory git() {
        return git.get();
    }

    @Override
    public GitRemoteFactory git(ClusterSpec spec) {
        return (target, folder) -> createGitRemotes(
                        (sshTarget, any) -> planFactory().findDeployKey(sshTarget, spec))
                .open(target, folder);
    }

    private GitRemoteFactory createGitRemotes(DeployKeyLookup deployKeys) {
        return new JGitRemotes(secrets, folders.config().resolve("known_hosts"), deployKeys);
    }

    @Override
    public NodeWatch watchNodes(ClusterSpec spec, Consumer<NodeWatch.Snapshot> listener)
            throws ProblemException, InterruptedException {
        return apis.open(
                        spec.addresses().vip().toString(),
                        LocalKubeconfig.loadOrFetch(spec, planFactory().ports(spec), clock().instant()))
                .watchNodes(listener);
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
        return new WorkbenchPlanFactory(this, cachingHosts, apis, verificationCache);
    }

    @Override
    public ClusterOperations operations() {
        return new WorkbenchOperations(planFactory());
    }

    @Override
    public List<JournalEntry> history(String cluster) throws ProblemException {
        return FileJournal.readHistory(journalPath(cluster));
    }

    private Path journalPath(String cluster) throws ProblemException {
        return clusters.folder(cluster).resolve("journal.jsonl");
    }

    @Override
    public ActiveRun start(
            PreparedPlan prepared, RunEvent.Mode mode, Consumer<JournalEntry> listener, Consumer<LogLine> log)
            throws ProblemException {
        Consumer<StepLogLine> stepLog =
                line -> log.accept(LogLine.output(line.at(), line.step(), line.text(), prepared.plan()));
        if (mode == RunEvent.Mode.DRY_RUN) {
            return new TransientRun(new Engine(EngineClock.system(), RunLimits.defaults())
                    .start(
                            prepared.plan(),
                            mode,
                            new InMemoryJournal(),
                            cachingHosts.beginRun().andThen(listener),
                            stepLog));
        }
        String name = prepared.spec().name();
        ClusterLock lock = clusterLocks.createLock(prepared.spec(), hosts);
        FileJournal journal = FileJournal.open(journalPath(name));
        CachingRemoteHosts.RunScope cacheScope = cachingHosts.beginRun();
        RunHandle run = new Engine(EngineClock.system(), RunLimits.defaults(), cacheScope.cacheUntilAcquired(lock))
                .start(prepared.plan(), mode, journal, cacheScope.andThen(listener), stepLog);
        return new JournaledRun(run, journal, lock, at -> {
            if (prepared.appliesClusterPlan()) {
                clusters.markBuilt(name, at);
            }
            pinReleases(prepared);
        });
    }

    @Override
    public void takeOver(ClusterSpec spec) throws ProblemException, InterruptedException {
        try (ClusterLock lock = clusterLocks.createLock(spec, hosts)) {
            lock.takeOver();
        }
    }

    @Override
    public void close() {
        clusterLocks.awaitRelease();
        apis.close();
        hosts.close();
    }
}

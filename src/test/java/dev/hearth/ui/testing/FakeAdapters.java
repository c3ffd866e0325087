// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.adapter.network.IeeeMacVendors;
import dev.hearth.application.DeployKeySource;
import dev.hearth.application.UseCases;
import dev.hearth.application.practice.SimulationSpeed;
import dev.hearth.application.run.JournalStore;
import dev.hearth.bootstrap.ForwardingAdapters;
import dev.hearth.domain.cluster.AdoptionResult;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.LastHealthCheck;
import dev.hearth.domain.network.NetworkScanResult;
import dev.hearth.domain.platform.ReplicaIncrease;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Arch;
import dev.hearth.domain.release.ReleaseFile;
import dev.hearth.domain.release.Releases;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretMasker;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.port.ClusterStore;
import dev.hearth.port.ClusterStore.StoredCluster;
import dev.hearth.port.DnsApi;
import dev.hearth.port.DnsCredentialTester;
import dev.hearth.port.FailureDiagnostics;
import dev.hearth.port.GitRemoteFactory;
import dev.hearth.port.Keychain;
import dev.hearth.port.LocalNetwork;
import dev.hearth.port.LocalSshSettings;
import dev.hearth.port.MacVendorLookup;
import dev.hearth.port.NetworkScanner;
import dev.hearth.port.PlanFileStore;
import dev.hearth.port.Preflight;
import dev.hearth.port.RecoveryKitStore;
import dev.hearth.port.RemoteHosts;
import dev.hearth.port.SecretStore;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** An in-memory backend for the UI, with no network, files or clock of its own. */
public final class FakeAdapters extends ForwardingAdapters implements ClusterStore, SecretStore, PlanFileStore {
    public final FakeRemoteHosts hosts = new FakeRemoteHosts();
    public final FakeNetwork network = new FakeNetwork();
    public final Map<SecretRef, Secret> secrets = new HashMap<>();
    public final List<ClusterDraft> saved = new ArrayList<>();
    public final List<StoredCluster> listed = new ArrayList<>();
    public ClusterStore clusters = this;
    public PlanFileStore files = this;
    public final Map<Path, ClusterDraft> written = new HashMap<>();
    public final List<Problem> unreadable = new ArrayList<>();
    public Optional<Problem> storeProblem = Optional.empty();
    public Optional<Problem> planProblem = Optional.empty();
    public Preflight preflight = spec -> new Preflight.Report(UiSamples.NOW, List.of());
    /** Finds the causes of failures. */
    public FailureDiagnostics diagnosis = (spec, failures) -> failure -> List.of();

    public final FakeLocalSsh ssh = new FakeLocalSsh();
    public NetworkScanner networkScanner = (targets, nodes, request) -> NetworkScanResult.NONE;
    public PlanFileStore.ReadResult planFile = new PlanFileStore.ReadResult(UiSamples.draft(), List.of());
    public DnsCredentialTester dnsCredentialTests = (rehearsal, watcher) ->
            new DnsCredentialTester.Result(new DnsApi.DnsZone("Z1", rehearsal.domain()), List.of(), 0, null, true);

    public final FakeRecoveryKits recoveryKits = new FakeRecoveryKits();
    public Keychain keychain = new FakeKeychain();
    public final FakeGitRemotes git = new FakeGitRemotes();
    public boolean practice;
    /** If present, the problem that denies access during runs. */
    public Optional<Problem> accessProblem = Optional.empty();

    public int prepareCount;
    /** The result of importing a cluster. */
    public Optional<AdoptionResult> adoption = Optional.empty();
    /** The servers found through a kubeconfig. */
    public Optional<List<ClusterDraft.Node>> servers = Optional.empty();
    /** The suggested commits for the repository. */
    public List<ReplicaIncrease> replicaIncreases = List.of();
    /** The number of import requests. */
    public int adoptionCount;
    /** Journals by cluster name. */
    public final Map<String, List<JournalEntry>> journals = new HashMap<>();

    public final List<String> built = new ArrayList<>();
    /** The number of node watches that are open. */
    public int openWatches;

    public FakeAdapters() {
        super(IdleHomelab.ADAPTERS);
    }

    @Override
    public UseCases useCases() {
        return new ScriptedUseCases(this);
    }

    @Override
    public JournalStore journals() {
        return new FixedJournals(cluster -> journals.getOrDefault(cluster, List.of()));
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
    public InstantSource clock() {
        return InstantSource.system();
    }

    @Override
    public ClusterDraft initialDraft() {
        return practice ? UiSamples.draft() : ClusterDraft.empty();
    }

    @Override
    public ClusterStore clusters() {
        return clusters;
    }

    @Override
    public PlanFileStore planFiles() {
        return files;
    }

    @Override
    public SecretStore secrets() {
        return this;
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

    @Override
    public NetworkScanner networkScanner() {
        return (targets, nodes, progress) -> networkScanner.scan(targets, nodes, progress);
    }

    @Override
    public MacVendorLookup vendors() {
        return new IeeeMacVendors();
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
    public FailureDiagnostics diagnosis() {
        return (spec, failures) -> diagnosis.inspect(spec, failures);
    }

    @Override
    public GitRemoteFactory git(DeployKeySource deployKeys) {
        return git;
    }

    @Override
    public DnsCredentialTester dnsCredentialTests() {
        return (request, listener) -> dnsCredentialTests.test(request, listener);
    }

    @Override
    public boolean writeNodes(Path file, List<ClusterDraft.Node> nodes) {
        throw new UnsupportedOperationException("no page does this");
    }

    @Override
    public boolean writeHighAvailability(Path file) {
        throw new UnsupportedOperationException("no page does this");
    }

    public static Releases releases() {
        String base = "https://github.com/k3s-io/k3s/releases/download/v1.36.3+k3s1/";
        return new Releases(
                new Releases.K3s(
                        "v1.36.3+k3s1",
                        new ReleaseFile("k3s installer", "https://get.k3s.io/", null, null),
                        Map.of(
                                Arch.AMD64,
                                new ReleaseFile(
                                        "k3s v1.36.3+k3s1 (amd64)", base + "k3s", null, base + "sha256sum-amd64.txt")),
                        Map.of(
                                Arch.AMD64,
                                new ReleaseFile(
                                        "k3s images (amd64)",
                                        base + "k3s-airgap-images-amd64.tar.zst",
                                        "a".repeat(64),
                                        null))),
                new Releases.KubeVip("v1.0.1", "ghcr.io/kube-vip/kube-vip:v1.0.1"),
                Map.of());
    }

    @Override
    public List<StoredCluster> list() throws ProblemException {
        if (storeProblem.isPresent()) {
            throw storeProblem.get().asException();
        }
        return List.copyOf(listed);
    }

    @Override
    public ClusterDraft load(String name) {
        return saved.stream()
                .filter(cluster -> cluster.name().equals(name))
                .reduce((first, last) -> last)
                .orElseGet(() -> UiSamples.draft().withName(name));
    }

    @Override
    public void save(ClusterDraft draft) throws ProblemException {
        if (storeProblem.isPresent()) {
            throw storeProblem.get().asException();
        }
        saved.add(draft);
    }

    @Override
    public void create(ClusterDraft draft) throws ProblemException {
        requireFreeName(draft);
        save(draft);
    }

    @Override
    public void rename(String from, ClusterDraft draft) throws ProblemException {
        if (listed.stream()
                .anyMatch(cluster ->
                        cluster.name().equals(from) && cluster.builtAt().isPresent())) {
            throw Problem.blocking(ProblemCode.CLUSTER_NAME_FIXED, Map.of("found", draft.name(), "kept", from))
                    .asException();
        }
        requireFreeName(draft);
        save(draft);
        saved.removeIf(cluster -> cluster.name().equals(from));
        listed.removeIf(cluster -> cluster.name().equals(from));
    }

    private void requireFreeName(ClusterDraft draft) throws ProblemException {
        if (Stream.concat(
                        listed.stream().map(StoredCluster::name), saved.stream().map(ClusterDraft::name))
                .anyMatch(draft.name()::equals)) {
            throw Problem.blocking(ProblemCode.STORE_NAME_TAKEN, Map.of("found", draft.name()))
                    .asException();
        }
    }

    @Override
    public List<Problem> loadProblems() {
        return List.copyOf(unreadable);
    }

    @Override
    public void markBuilt(String name, Instant at) {
        built.add(name);
    }

    @Override
    public void recordHealthCheck(String name, LastHealthCheck healthCheck) {
        listed.replaceAll(cluster -> cluster.name().equals(name)
                ? new StoredCluster(
                        name, cluster.savedAt(), cluster.builtAt(), cluster.nodeCount(), Optional.of(healthCheck))
                : cluster);
    }

    @Override
    public Path folder(String name) {
        return Path.of("clusters", name);
    }

    @Override
    public void markRemoved(String name) {
        throw new UnsupportedOperationException("no page removes a cluster");
    }

    @Override
    public Optional<Secret> find(SecretRef ref) {
        return Optional.ofNullable(secrets.get(ref));
    }

    @Override
    public void put(SecretRef ref, Secret secret) {
        secrets.put(ref, secret);
    }

    @Override
    public void remove(SecretRef ref) {
        secrets.remove(ref);
    }

    @Override
    public Map<SecretRef, Secret> snapshot() {
        return Map.copyOf(secrets);
    }

    @Override
    public String mask(String text) {
        return SecretMasker.mask(text, secrets.values());
    }

    @Override
    public ReadResult read(Path file) {
        return planFile;
    }

    @Override
    public ReadResult parse(String text, String source) {
        return planFile;
    }

    @Override
    public void write(ClusterDraft draft, Path file) {
        written.put(file, draft);
    }
}

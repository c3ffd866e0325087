// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.adapter.storage.InMemorySecretStore;
import dev.hearth.application.DeployKeySource;
import dev.hearth.application.UseCases;
import dev.hearth.application.practice.SimulationSpeed;
import dev.hearth.application.run.JournalStore;
import dev.hearth.bootstrap.ForwardingAdapters;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterImportResult;
import dev.hearth.domain.network.NetworkScanResult;
import dev.hearth.domain.platform.ReplicaIncrease;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.release.Arch;
import dev.hearth.domain.release.ReleaseFile;
import dev.hearth.domain.release.Releases;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.port.ClusterStore;
import dev.hearth.port.DnsApi;
import dev.hearth.port.DnsCredentialTester;
import dev.hearth.port.FailureDiagnostics;
import dev.hearth.port.GitRemoteFactory;
import dev.hearth.port.Keychain;
import dev.hearth.port.LocalNetwork;
import dev.hearth.port.LocalSshSettings;
import dev.hearth.port.NetworkScanner;
import dev.hearth.port.Preflight;
import dev.hearth.port.RecoveryKitStore;
import dev.hearth.port.RemoteHosts;
import dev.hearth.port.SecretStore;
import dev.hearth.port.SnapshotFileStore;
import dev.hearth.simulator.SimulatedHomelab;
import dev.hearth.simulator.workstation.SimulatedSshConfig;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The simulator's ports for UI tests, with decorators that record calls and inject failures. Nothing waits or uses the
 * network. {@link ScriptedUseCases} and the scripted checks answer from the fields of this class, so that a test can
 * put a page into any state without running the steps.
 */
public final class FakeAdapters extends ForwardingAdapters {
    private final SimulatedHomelab homelab = IdleHomelab.create(0);

    public final OnDemandHosts hosts = new OnDemandHosts();
    public final SampleNetwork network = new SampleNetwork(homelab.network());
    /** The real store, because the simulator's store already has the passwords that these tests ask for. */
    public final SecretStore secrets = new InMemorySecretStore();

    public final RecordingClusterStore store = new RecordingClusterStore();
    public ClusterStore clusters = store;
    public Optional<Problem> planProblem = Optional.empty();
    public Preflight preflight = spec -> new Preflight.Report(UiSamples.NOW, List.of());
    /** Finds the causes of failures. */
    public FailureDiagnostics diagnosis = (spec, failures) -> failure -> List.of();

    public final SimulatedSshConfig ssh = new SimulatedSshConfig(homelab.world(), SimulatedHomelab.USER);
    public NetworkScanner networkScanner = (targets, nodes, request) -> NetworkScanResult.NONE;
    public DnsCredentialTester dnsCredentialTests = (request, watcher) ->
            new DnsCredentialTester.Result(new DnsApi.DnsZone("Z1", request.domain()), List.of(), 0, null, true);

    public final RecordingRecoveryKits recoveryKits = new RecordingRecoveryKits(homelab.recoveryKits());
    public final RecordingKeychain keychain = new RecordingKeychain();
    public final RecordingGitRemotes git = new RecordingGitRemotes(homelab);
    public boolean practice;
    /** If present, runs fail with this problem when they access the nodes or the Git repository. */
    public Optional<Problem> accessProblem = Optional.empty();

    public int prepareCount;
    /** The result of importing a cluster. */
    public Optional<ClusterImportResult> adoption = Optional.empty();
    /** The servers found through a kubeconfig. */
    public Optional<List<ClusterDraft.Node>> servers = Optional.empty();
    /** The suggested Git commits that raise replica counts. */
    public List<ReplicaIncrease> replicaIncreases = List.of();
    /** The number of import requests. */
    public int adoptionCount;
    /** Journals by cluster name. */
    public final Map<String, List<JournalEntry>> journals = new HashMap<>();

    /** The number of node watches that are open. */
    public int openWatches;

    public FakeAdapters() {
        super(IdleHomelab.ADAPTERS);
        ssh.setAgentKeys(Optional.empty());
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

    @Override
    public NetworkScanner networkScanner() {
        return (targets, nodes, progress) -> networkScanner.scan(targets, nodes, progress);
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
}

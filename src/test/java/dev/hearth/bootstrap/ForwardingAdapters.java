// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import dev.hearth.application.Adapters;
import dev.hearth.application.DeployKeySource;
import dev.hearth.application.practice.InjectableFault;
import dev.hearth.application.practice.SimulationSpeed;
import dev.hearth.application.run.JournalStore;
import dev.hearth.application.run.NodeAccess;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.execution.EngineClock;
import dev.hearth.port.ArtifactRepository;
import dev.hearth.port.ClusterStore;
import dev.hearth.port.DnsApiFactory;
import dev.hearth.port.DnsCredentialTester;
import dev.hearth.port.DnsLookup;
import dev.hearth.port.GitRemoteFactory;
import dev.hearth.port.Keychain;
import dev.hearth.port.KubeconfigStore;
import dev.hearth.port.KubernetesApiFactory;
import dev.hearth.port.LocalNetwork;
import dev.hearth.port.LocalSshSettings;
import dev.hearth.port.MacVendorLookup;
import dev.hearth.port.PlanFileStore;
import dev.hearth.port.RecoveryKitStore;
import dev.hearth.port.RemoteHosts;
import dev.hearth.port.SecretStore;
import dev.hearth.port.SecretsFileReader;
import dev.hearth.port.SnapshotFileStore;
import dev.hearth.support.VerificationCache;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Forwards every port to a simulated homelab, so that a test can replace single ports. Closing it leaves the homelab
 * open, because each command closes its adapters and the homelab has to outlive several commands.
 */
public class ForwardingAdapters implements Adapters {
    private final Adapters simulator;

    public ForwardingAdapters(Adapters simulator) {
        this.simulator = simulator;
    }

    @Override
    public boolean isPractice() {
        return simulator.isPractice();
    }

    @Override
    public EngineClock engineClock() {
        return simulator.engineClock();
    }

    @Override
    public ClusterDraft initialDraft() {
        return simulator.initialDraft();
    }

    @Override
    public ClusterDraft wizardDraft() {
        return simulator.wizardDraft();
    }

    @Override
    public ClusterStore clusters() {
        return simulator.clusters();
    }

    @Override
    public JournalStore journals() {
        return simulator.journals();
    }

    @Override
    public PlanFileStore planFiles() {
        return simulator.planFiles();
    }

    @Override
    public SecretStore secrets() {
        return simulator.secrets();
    }

    @Override
    public SecretsFileReader secretsFiles() {
        return simulator.secretsFiles();
    }

    @Override
    public Keychain keychain() {
        return simulator.keychain();
    }

    @Override
    public SnapshotFileStore snapshotFiles() {
        return simulator.snapshotFiles();
    }

    @Override
    public RecoveryKitStore recoveryKits() {
        return simulator.recoveryKits();
    }

    @Override
    public KubeconfigStore kubeconfigs() {
        return simulator.kubeconfigs();
    }

    @Override
    public Path kubeconfig(String cluster) throws ProblemException {
        return simulator.kubeconfig(cluster);
    }

    @Override
    public ArtifactRepository artifacts(String cluster) throws ProblemException {
        return simulator.artifacts(cluster);
    }

    @Override
    public VerificationCache verificationCache() {
        return simulator.verificationCache();
    }

    @Override
    public LocalNetwork network() {
        return simulator.network();
    }

    @Override
    public LocalSshSettings ssh() {
        return simulator.ssh();
    }

    @Override
    public MacVendorLookup vendors() {
        return simulator.vendors();
    }

    @Override
    public RemoteHosts hosts() {
        return simulator.hosts();
    }

    @Override
    public NodeAccess nodeAccess() {
        return simulator.nodeAccess();
    }

    @Override
    public KubernetesApiFactory apis() {
        return simulator.apis();
    }

    @Override
    public DnsApiFactory dnsApis() {
        return simulator.dnsApis();
    }

    @Override
    public DnsLookup dnsLookup() {
        return simulator.dnsLookup();
    }

    @Override
    public DnsCredentialTester dnsCredentialTests() {
        return simulator.dnsCredentialTests();
    }

    @Override
    public GitRemoteFactory git(DeployKeySource deployKeys) {
        return simulator.git(deployKeys);
    }

    @Override
    public int sealingKeyBits() {
        return simulator.sealingKeyBits();
    }

    @Override
    public List<InjectableFault> faults() {
        return simulator.faults();
    }

    @Override
    public Optional<SimulationSpeed> simulationSpeed() {
        return simulator.simulationSpeed();
    }

    @Override
    public void close() {}
}

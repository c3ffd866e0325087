// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.AvailableUpgrade;
import dev.hearth.domain.release.Releases;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.Plan;
import dev.hearth.i18n.HearthVersion;
import dev.hearth.i18n.StepText;
import dev.hearth.i18n.Texts;
import dev.hearth.manifest.ArgoCdManifests;
import dev.hearth.port.ClusterStore;
import dev.hearth.port.KubernetesApiFactory;
import dev.hearth.port.LocalNetwork;
import dev.hearth.port.RemoteHosts;
import dev.hearth.provision.BootstrapPlanFactory;
import dev.hearth.provision.cluster.K3sTokens;
import dev.hearth.provision.context.ExternalServices;
import dev.hearth.provision.context.RecoveryStorage;
import dev.hearth.provision.context.StepPorts;
import dev.hearth.provision.export.ScriptHeader;
import dev.hearth.provision.export.ScriptLabels;
import dev.hearth.provision.health.LocalKubeconfig;
import dev.hearth.provision.upgrade.UpgradePlanFactory;
import dev.hearth.sealing.SealingKey;
import dev.hearth.support.VerificationCache;
import dev.hearth.ui.OperationType;
import dev.hearth.ui.Workbench;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates plans whose steps use the ports of a real or simulated workbench. */
record WorkbenchPlanFactory(
        Workbench workbench, RemoteHosts hosts, KubernetesApiFactory apis, VerificationCache verificationCache) {
    private static final int API_PORT = 6443;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

    Workbench.PreparedPlan prepare(ClusterSpec spec) throws ProblemException, InterruptedException {
        return prepare(spec, externalServices(spec));
    }

    Workbench.PreparedPlan prepare(ClusterSpec spec, ExternalServices services)
            throws ProblemException, InterruptedException {
        Releases releases = releasesForBuild(spec);
        return prepare(
                spec, releases, BootstrapPlanFactory.plan(spec, releases, ports(spec), services), OperationType.BUILD);
    }

    Workbench.PreparedPlan prepareRepair(ClusterSpec spec, ExternalServices services)
            throws ProblemException, InterruptedException {
        Releases releases = releases(spec);
        return prepare(
                spec,
                releases,
                BootstrapPlanFactory.repairPlan(spec, releases, ports(spec), services),
                OperationType.REPAIR);
    }

    Workbench.PreparedPlan prepareUpgrade(ClusterSpec spec) throws ProblemException, InterruptedException {
        Releases releases = releases(spec);
        Workbench.PreparedPlan emptyUpgrade = prepare(spec, releases, Plan.of(List.of(), true), OperationType.UPGRADE);
        AvailableUpgrade upgrade = emptyUpgrade.upgrade();
        return emptyUpgrade.withPlan(UpgradePlanFactory.plan(
                spec,
                upgrade.selectK3sTarget(runningK3sVersions(spec)),
                !upgrade.newerComponents().isEmpty(),
                ports(spec)));
    }

    /** Returns the distinct k3s versions in the cluster, or an empty set if they cannot be read. */
    Set<String> runningK3sVersions(ClusterSpec spec) throws InterruptedException {
        try {
            return apis
                    .open(
                            spec.addresses().vip().toString(),
                            LocalKubeconfig.loadOrFetch(
                                    spec, ports(spec), workbench.clock().instant()))
                    .nodes()
                    .stream()
                    .map(KubernetesNode::kubeletVersion)
                    .collect(Collectors.toSet());
        } catch (ProblemException e) {
            return Set.of();
        }
    }

    private Workbench.PreparedPlan prepare(ClusterSpec spec, Releases releases, Plan plan, OperationType operationType)
            throws ProblemException, InterruptedException {
        return new Workbench.PreparedPlan(
                spec,
                releases,
                workbench.artifacts(spec.name()).newestReleases(spec.sources(), releases),
                plan,
                operationType);
    }

    /**
     * Like {@link #releases}, but returns the versions bundled with this Hearth if no server has the cluster any more.
     */
    private Releases releasesForBuild(ClusterSpec spec) throws ProblemException, InterruptedException {
        Releases current = releases(spec);
        Releases newest = workbench.artifacts(spec.name()).newestReleases(spec.sources(), current);
        return newest.equals(current) || isApiPortOpen(spec) || !isClusterAbsent(spec) ? current : newest;
    }

    /**
     * Returns whether no server has the cluster. Returns false if a server cannot be queried, because it may have it.
     */
    private boolean isClusterAbsent(ClusterSpec spec) throws InterruptedException {
        try {
            StepPorts ports = ports(spec);
            for (NodeSpec server : spec.servers()) {
                if (K3sTokens.readAll(ports.shell(server)).isPresent()) {
                    return false;
                }
            }
            return true;
        } catch (ProblemException e) {
            return false;
        }
    }

    Releases releases(ClusterSpec spec) throws ProblemException, InterruptedException {
        return workbench.artifacts(spec.name()).loadReleases(spec.sources());
    }

    /**
     * Returns the plan as a shell script. The script is always in English, because it is shared with others and the
     * names that it uses are English.
     */
    String exportScript(ClusterSpec spec) throws ProblemException, InterruptedException {
        Releases releases = releasesForBuild(spec);
        StepText text = new StepText(Texts.forLocale(Locale.ENGLISH));
        ScriptLabels descriptions = new ScriptLabels() {
            @Override
            public String stepTitle(String id) {
                return text.title(id);
            }

            @Override
            public String edgeReason(String why) {
                return text.edgeReason(why);
            }
        };
        String header = ScriptHeader.render(
                spec,
                releases,
                HearthVersion.current(),
                LocalDate.ofInstant(workbench.clock().instant(), ZoneId.systemDefault()));
        return BootstrapPlanFactory.exportScript(
                spec, releases, ports(spec), externalServices(spec), header, descriptions);
    }

    /**
     * Like {@link #findDeployKey(GitTarget.Ssh, ClusterSpec)}, for the cluster whose plan is stored in the given
     * folder.
     */
    Optional<Secret> findDeployKey(GitTarget.Ssh target, Path folder) throws ProblemException, InterruptedException {
        for (ClusterStore.StoredCluster saved : workbench.clusters().list()) {
            if (workbench.clusters().folder(saved.name()).equals(folder)) {
                ClusterDraft draft = workbench.clusters().load(saved.name());
                // Validate only the control plane, because the platform settings may be in the middle of an edit.
                ClusterSpec spec = workbench
                        .check(draft.withPlatform(draft.platform().withScope("control-plane")))
                        .spec();
                return spec == null ? Optional.empty() : findDeployKey(target, spec);
            }
        }
        return Optional.empty();
    }

    /**
     * Reads the deploy key that was generated on the workstation that built the cluster. The cluster has it because
     * Argo CD uses it to read the repository.
     *
     * @throws ProblemException if k3s is running but cannot be queried
     */
    Optional<Secret> findDeployKey(GitTarget.Ssh target, ClusterSpec spec)
            throws ProblemException, InterruptedException {
        if (!isApiPortOpen(spec)) {
            return Optional.empty();
        }
        Secret kubeconfig;
        try {
            kubeconfig = LocalKubeconfig.loadOrFetch(
                    spec, ports(spec), workbench.clock().instant());
        } catch (ProblemException e) {
            if (e.problem().code() == ProblemCode.KUBECONFIG_UNREADABLE) {
                return Optional.empty();
            }
            throw e;
        }
        return apis.open(spec.addresses().vip().toString(), kubeconfig)
                .objects()
                .get(ArgoCdManifests.repositorySecret(target.url(), Map.of()).secretRef())
                .flatMap(found -> found.text("data", "sshPrivateKey"))
                .map(text -> Secret.of(Base64.getMimeDecoder().decode(text)));
    }

    /**
     * Returns whether k3s is running on any server. The nodes of a new cluster refuse the connection immediately, so
     * the user is not asked for their credentials.
     */
    private boolean isApiPortOpen(ClusterSpec spec) throws InterruptedException {
        for (Ipv4 address : Stream.concat(
                        Stream.of(spec.addresses().vip()),
                        spec.servers().stream().map(NodeSpec::address))
                .toList()) {
            if (workbench.network().probeTcp(address, API_PORT, CONNECT_TIMEOUT).state()
                    == LocalNetwork.TcpProbeResult.State.OPEN) {
                return true;
            }
        }
        return false;
    }

    ExternalServices externalServices(ClusterSpec spec) throws ProblemException {
        return new ExternalServices(workbench.dnsCredentialTests(), workbench.git(spec), recoveryStorage(spec));
    }

    StepPorts ports(ClusterSpec spec) throws ProblemException {
        return new StepPorts(
                hosts,
                apis,
                workbench.artifacts(spec.name()),
                workbench.network(),
                workbench.kubeconfigs(),
                workbench.kubeconfig(spec.name()));
    }

    RecoveryStorage recoveryStorage(ClusterSpec spec) throws ProblemException {
        return new RecoveryStorage(
                workbench.recoveryKits(),
                workbench.secrets(),
                workbench.clusters().folder(spec.name()),
                verificationCache,
                workbench.isPractice() ? SealingKey.SIMULATION_BITS : SealingKey.BITS);
    }
}

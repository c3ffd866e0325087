// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.StepOrder;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Releases;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepId;
import dev.hearth.manifest.ArgoCdManifests;
import dev.hearth.manifest.MetalLbManifests;
import dev.hearth.provision.argocd.ArgoCdSteps;
import dev.hearth.provision.certmanager.CertManagerSteps;
import dev.hearth.provision.context.ExternalServices;
import dev.hearth.provision.context.RecoveryStorage;
import dev.hearth.provision.context.StepPorts;
import dev.hearth.provision.export.ScriptLabels;
import dev.hearth.provision.export.ShellScriptWriter;
import dev.hearth.provision.k3s.ControlPlaneSteps;
import dev.hearth.provision.metallb.MetalLbSteps;
import dev.hearth.provision.recovery.RecoverySteps;
import dev.hearth.provision.remediation.RemediationSteps;
import dev.hearth.provision.sealedsecrets.SealedSecretsSteps;
import dev.hearth.provision.step.PlatformStepIds;
import dev.hearth.provision.step.StepIds;
import dev.hearth.provision.traefik.TraefikSteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns a cluster spec into a plan. The same plan bootstraps, resumes, repairs and adds nodes, because every step
 * probes before it applies.
 */
public final class BootstrapPlanFactory {
    private BootstrapPlanFactory() {}

    public static Plan plan(ClusterSpec spec, Releases releases, StepPorts basePorts, ExternalServices services) {
        return Plan.of(createSteps(spec, releases, basePorts, services, false), spec.order() == StepOrder.KEEP);
    }

    /** Returns the same plan for an existing cluster. It changes nothing if no cluster is found. */
    public static Plan repairPlan(ClusterSpec spec, Releases releases, StepPorts basePorts, ExternalServices services) {
        Set<StepId> probeSteps = Stream.concat(
                        spec.nodes().stream().flatMap(node -> Stream.of(StepIds.connect(node), StepIds.facts(node))),
                        Stream.of(StepIds.DETECT_CLUSTER))
                .collect(Collectors.toSet());
        String servers = spec.servers().stream().map(NodeSpec::name).collect(Collectors.joining(", "));
        List<Step> steps = createSteps(spec, releases, basePorts, services, true).stream()
                .<Step>map(step -> new RequireExistingClusterStep(step, probeSteps, servers))
                .toList();
        return Plan.of(steps, spec.order() == StepOrder.KEEP);
    }

    /**
     * Returns the plan for a new cluster as a shell script that runs without Hearth.
     *
     * @param header the comment block at the top of the script
     * @throws ProblemException EXPORT_ADOPTED; EXPORT_MENDS, because remediation depends on the node's state; or any
     *     problem that prevents building the manifests
     */
    public static String exportScript(
            ClusterSpec spec,
            Releases releases,
            StepPorts basePorts,
            ExternalServices services,
            String header,
            ScriptLabels labels)
            throws ProblemException, InterruptedException {
        String adopted = spec.nodes().stream()
                .filter(NodeSpec::adopted)
                .map(NodeSpec::name)
                .collect(Collectors.joining(", "));
        if (!adopted.isEmpty()) {
            throw Problem.blocking(ProblemCode.EXPORT_ADOPTED, Map.of("nodes", adopted))
                    .asException();
        }
        String remediated = spec.nodes().stream()
                .filter(node -> !spec.remediationsFor(node).isEmpty())
                .map(NodeSpec::name)
                .collect(Collectors.joining(", "));
        if (!remediated.isEmpty()) {
            throw Problem.blocking(ProblemCode.EXPORT_MENDS, Map.of("nodes", remediated))
                    .asException();
        }
        return ShellScriptWriter.render(
                spec, plan(spec, releases, basePorts, services), header, basePorts.hosts(), labels);
    }

    private static List<Step> createSteps(
            ClusterSpec spec,
            Releases releases,
            StepPorts basePorts,
            ExternalServices services,
            boolean requireExisting) {
        List<Step> steps = new ArrayList<>(RemediationSteps.prependTo(
                spec, ControlPlaneSteps.steps(spec, releases, basePorts), requireExisting, basePorts));
        PlatformSpec platform = spec.platform();
        if (platform != null) {
            StepPorts ports = basePorts.withGitOps(ArgoCdSteps.gitOpsRepository(spec, platform, services));
            RecoveryStorage storage = services.recoveryStorage();
            steps.replaceAll(step -> step.info().id().equals(StepIds.DETECT_CLUSTER)
                    ? RecoverySteps.withKitPrecheck(step, spec, platform, ports, storage)
                    : step);
            steps.add(new DownloadManifestsStep(releases, platform.highAvailability(), ports));
            steps.addAll(imagePullSteps(spec, platform, releases, ports));
            steps.addAll(SealedSecretsSteps.steps(spec, platform, releases, StepIds.VERIFY, ports, storage));
            steps.add(RecoverySteps.initialKitStep(spec, platform, ports, storage));
            steps.addAll(
                    CertManagerSteps.steps(spec, platform, releases, PlatformStepIds.RECOVERY_KIT, ports, services));
            steps.addAll(MetalLbSteps.steps(
                    spec,
                    releases,
                    edgesWithoutCertificate(spec, PlatformStepIds.CERTIFICATE, PlatformStepIds.CERT_MANAGER_WEBHOOK),
                    ports));
            steps.addAll(TraefikSteps.steps(spec, platform, releases, PlatformStepIds.ADDRESS_POOLS, ports));
            steps.addAll(ArgoCdSteps.steps(
                    spec,
                    platform,
                    releases,
                    edgesWithoutCertificate(
                            spec, PlatformStepIds.HTTPS, PlatformStepIds.TRAEFIK_ADDRESS, PlatformStepIds.ROUTES),
                    ports,
                    services,
                    steps));
            steps.add(RecoverySteps.completeKitStep(
                    spec, platform, List.of(PlatformStepIds.CERTIFICATE), ports, storage));
        }
        return steps;
    }

    /**
     * Returns the recommended-order edges for a component that works without a certificate. A CA may refuse to issue
     * one for days.
     *
     * @param certificateStep the step that is waited for but need not succeed
     * @param required the steps that must succeed
     */
    private static List<Edge> edgesWithoutCertificate(ClusterSpec spec, StepId certificateStep, StepId... required) {
        Edge certificateEdge = spec.order() == StepOrder.KEEP
                ? Edge.ordering(certificateStep, "order")
                : Edge.recommended(certificateStep, "order");
        return Stream.concat(
                        Stream.of(required).map(step -> Edge.recommended(step, "order")), Stream.of(certificateEdge))
                .toList();
    }

    /** Returns one pre-pull step per node. Each node pulls images while the others join. */
    private static List<Step> imagePullSteps(
            ClusterSpec spec, PlatformSpec platform, Releases releases, StepPorts ports) {
        List<PullImagesStep.ImageSource> sources = List.of(
                new PullImagesStep.ImageSource(
                        releases.component("metallb").file("manifest"), MetalLbManifests.NAMESPACE),
                new PullImagesStep.ImageSource(
                        releases.component("argo-cd").file(platform.highAvailability() ? "ha" : "manifest"),
                        ArgoCdManifests.NAMESPACE));
        return spec.nodes().stream()
                .<Step>map(node -> new PullImagesStep(
                        spec,
                        node,
                        node.equals(spec.firstServer()) ? StepIds.READY : StepIds.join(node),
                        sources,
                        ports))
                .toList();
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.sealedsecrets;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.component.ComponentDependency;
import dev.hearth.domain.component.ComponentId;
import dev.hearth.domain.component.WorkloadSelector;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Step;
import dev.hearth.manifest.SealedSecretsManifests;
import dev.hearth.provision.component.CompletionEdges;
import dev.hearth.provision.component.Component;
import dev.hearth.provision.component.GitOpsApplication;
import dev.hearth.provision.component.InstallContext;
import dev.hearth.provision.context.RecoveryStorage;
import dev.hearth.provision.recovery.RecoverySteps;
import dev.hearth.provision.step.PlatformStepIds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Sealed Secrets, which decrypts the Secrets that are stored in Git. Its key is backed up to the recovery kit before
 * anything depends on it.
 */
public final class SealedSecretsComponent implements Component {

    @Override
    public ComponentId id() {
        return ComponentId.SEALED_SECRETS;
    }

    @Override
    public List<ComponentDependency> dependencies(ClusterSpec spec) {
        return List.of(ComponentDependency.hard(ComponentId.KUBE_VIP, "dependency.sealed-secrets.kube-vip"));
    }

    @Override
    public List<Step> steps(InstallContext context) {
        RecoveryStorage storage = context.services().recoveryStorage();
        List<Step> steps = new ArrayList<>(SealedSecretsSteps.steps(
                context.spec(), context.platform(), context.releases(), context.after(), context.ports(), storage));
        steps.add(RecoverySteps.initialKitStep(context.spec(), context.platform(), context.ports(), storage));
        return steps;
    }

    @Override
    public List<Edge> completionEdges(ClusterSpec spec) {
        return CompletionEdges.after(PlatformStepIds.RECOVERY_KIT);
    }

    @Override
    public Optional<GitOpsApplication> application() {
        return Optional.of(new GitOpsApplication(id(), "sealed-secrets", SealedSecretsManifests.NAMESPACE));
    }

    @Override
    public List<WorkloadSelector> workloads() {
        return List.of(
                WorkloadSelector.essential(SealedSecretsManifests.NAMESPACE, SealedSecretsManifests.CONTROLLER.name()));
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.argocd;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.component.ComponentDependency;
import dev.hearth.domain.component.ComponentId;
import dev.hearth.domain.component.WorkloadSelector;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.release.Releases;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Step;
import dev.hearth.manifest.ArgoCdManifests;
import dev.hearth.provision.component.CompletionEdges;
import dev.hearth.provision.component.Component;
import dev.hearth.provision.component.GitOpsApplication;
import dev.hearth.provision.component.ImageSource;
import dev.hearth.provision.component.InstallContext;
import dev.hearth.provision.step.PlatformStepIds;
import java.util.List;
import java.util.Optional;

/** Argo CD, which syncs itself and the earlier platform components from the Git repository. */
public final class ArgoCdComponent implements Component {

    @Override
    public ComponentId id() {
        return ComponentId.ARGO_CD;
    }

    @Override
    public List<ComponentDependency> dependencies(ClusterSpec spec) {
        return List.of(ComponentDependency.hard(ComponentId.TRAEFIK, "dependency.argo-cd.traefik"));
    }

    @Override
    public List<Step> steps(InstallContext context) {
        return ArgoCdSteps.steps(context);
    }

    @Override
    public List<Edge> completionEdges(ClusterSpec spec) {
        return CompletionEdges.after(PlatformStepIds.ARGO_CD_UI);
    }

    @Override
    public Optional<GitOpsApplication> application() {
        return Optional.of(new GitOpsApplication(id(), "argocd", ArgoCdManifests.NAMESPACE));
    }

    @Override
    public List<WorkloadSelector> workloads() {
        return List.of(
                WorkloadSelector.allIn(ArgoCdManifests.NAMESPACE),
                WorkloadSelector.essential(ArgoCdManifests.NAMESPACE, ArgoCdManifests.SERVER.name()),
                WorkloadSelector.essential(ArgoCdManifests.NAMESPACE, "argocd-repo-server"),
                WorkloadSelector.essential(ArgoCdManifests.NAMESPACE, "argocd-application-controller"));
    }

    @Override
    public List<ImageSource> prePulledImages(PlatformSpec platform, Releases releases) {
        return List.of(new ImageSource(
                releases.component(id().value()).manifest(platform.highAvailability()), ArgoCdManifests.NAMESPACE));
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.argocd;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.manifest.ArgoCdManifests;
import dev.hearth.manifest.GitOpsLayout;
import dev.hearth.manifest.SealedSecretSpec;
import dev.hearth.port.KubernetesApi;
import dev.hearth.provision.context.GitOpsRepository;
import dev.hearth.provision.context.StepPorts;
import dev.hearth.provision.manifest.GitManaged;
import dev.hearth.provision.manifest.NewerVersionCheck;
import dev.hearth.provision.step.Parallel;
import dev.hearth.provision.step.PlatformStepIds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Builds the content of the repository: the manifests that each component's steps apply, and its SealedSecrets as they
 * are in the cluster, because sealing again would produce different bytes each time. kube-vip and k3s are excluded,
 * because Argo CD must not manage what it depends on.
 */
final class GitTreeBuilder {
    private static final String SEALED_API = "bitnami.com/v1alpha1";
    /** Maps each component to its Application and namespace, in installation order. */
    private static final Map<String, Destination> DESTINATIONS = createDestinations();

    private record Destination(String application, String namespace) {}

    private final List<Step> steps;
    private final PlannedRepository repository;
    private final ClusterSpec spec;
    private final StepPorts ports;

    /**
     * Creates the builder.
     *
     * @param steps the steps of all components
     */
    GitTreeBuilder(List<Step> steps, PlannedRepository repository, ClusterSpec spec, StepPorts ports) {
        this.steps = List.copyOf(steps);
        this.repository = repository;
        this.spec = spec;
        this.ports = ports;
    }

    GitOpsLayout build(StepContext context) throws ProblemException, InterruptedException {
        KubernetesApi api = api(context);
        Map<String, Map<ObjectRef, KubernetesManifest>> components = new LinkedHashMap<>();
        DESTINATIONS.keySet().forEach(component -> components.put(component, new LinkedHashMap<>()));
        for (Step step : gitManagedSteps()) {
            for (KubernetesManifest manifest : ((GitManaged) step).manifests(context)) {
                if (ArgoCdManifests.isTracked(manifest.ref())) {
                    objectsOf(
                                    components,
                                    owningComponent(manifest.ref(), step.info().component()))
                            .put(manifest.ref(), manifest);
                }
            }
        }
        for (LiveObject sealed :
                api.objects().list(SEALED_API, SealedSecretSpec.KIND, "", "app.kubernetes.io/managed-by=hearth")) {
            if (ArgoCdManifests.isRepositorySecret(sealed.ref())
                    && !sealed.ref()
                            .equals(ArgoCdManifests.repositorySecret(repository.url(), Map.of())
                                    .ref())) {
                continue;
            }
            KubernetesManifest manifest = GitOpsLayout.exportSealedSecret(sealed);
            objectsOf(
                            components,
                            findComponentOfNamespace(sealed.ref().namespace()).orElse("sealed-secrets"))
                    .put(manifest.ref(), manifest);
        }
        List<GitOpsLayout.Component> parts = new ArrayList<>();
        for (Map.Entry<String, Map<ObjectRef, KubernetesManifest>> component : components.entrySet()) {
            Destination destination = DESTINATIONS.get(component.getKey());
            List<KubernetesManifest> objects = List.copyOf(component.getValue().values());
            if (destination != null && !objects.isEmpty()) {
                parts.add(new GitOpsLayout.Component(
                        destination.application(),
                        destination.namespace(),
                        objects,
                        NewerVersionCheck.findNewer(objects, api, ports.gitOps())
                                .isPresent()));
            }
        }
        return new GitOpsLayout(repository.url(), repository.branch(), parts);
    }

    /** Returns the objects whose files the user changed and that are therefore kept as they are. */
    Set<ObjectRef> findUserModified(GitOpsLayout tree) throws ProblemException, InterruptedException {
        return gitOpsRepository()
                .statesForUpdate(tree.components().stream()
                        .flatMap(part -> part.manifests().stream()
                                .map(each -> new GitOpsRepository.TrackedObject(part.name(), each)))
                        .toList())
                .entrySet()
                .stream()
                .filter(each -> each.getValue() == GitOpsRepository.FileState.USER_MODIFIED)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Returns the steps that are no longer satisfied, each with the reason. */
    List<String> findUnsatisfiedSteps(StepContext context) throws ProblemException, InterruptedException {
        return Parallel.map(gitManagedSteps(), step -> {
                    ProbeResult result = step.probe(context);
                    return result instanceof ProbeResult.Satisfied
                            ? Optional.<String>empty()
                            : Optional.of(step.info().id().value() + ": " + result.summary());
                })
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /**
     * Returns the steps whose manifests go into the repository. The unseal check is excluded: it needs values that a
     * later run may not have, so its SealedSecret is read from the cluster.
     */
    private List<Step> gitManagedSteps() {
        return steps.stream()
                .filter(step -> DESTINATIONS.containsKey(step.info().component()) && step instanceof GitManaged)
                .filter(step -> !step.info().id().equals(PlatformStepIds.UNSEAL_CHECK))
                .toList();
    }

    KubernetesApi api(StepContext context) throws ProblemException {
        return ports.openApiAtVip(spec, context);
    }

    GitOpsRepository gitOpsRepository() {
        return ports.gitOps();
    }

    private static Map<ObjectRef, KubernetesManifest> objectsOf(
            Map<String, Map<ObjectRef, KubernetesManifest>> components, String component) {
        return components.computeIfAbsent(component, any -> new LinkedHashMap<>());
    }

    /**
     * Returns the component that owns an object. A namespace that several components need belongs to the component that
     * runs in it, because Argo CD lets only one Application track an object and reports it as OutOfSync in the others.
     */
    private static String owningComponent(ObjectRef ref, String component) {
        return ref.kind().equals("Namespace")
                ? findComponentOfNamespace(ref.name()).orElse(component)
                : component;
    }

    private static Optional<String> findComponentOfNamespace(String namespace) {
        return DESTINATIONS.entrySet().stream()
                .filter(entry -> entry.getValue().namespace().equals(namespace))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private static Map<String, Destination> createDestinations() {
        Map<String, Destination> destinations = new LinkedHashMap<>();
        destinations.put("sealed-secrets", new Destination("sealed-secrets", "kube-system"));
        destinations.put("cert-manager", new Destination("cert-manager", "cert-manager"));
        destinations.put("metallb", new Destination("metallb", "metallb-system"));
        destinations.put("traefik", new Destination("traefik", "traefik"));
        destinations.put("argo-cd", new Destination("argocd", "argocd"));
        return destinations;
    }
}

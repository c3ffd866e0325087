// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.manifest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.engine.plan.RetryPolicy;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.manifest.ArgoCdManifests;
import dev.hearth.port.KubernetesApi.ApplyState;
import dev.hearth.provision.context.GitOpsRepository;
import dev.hearth.provision.step.StepInfos;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/**
 * Covers creating, repairing and awaiting a component's objects, leaving them to Git or the user, and waiting for a
 * webhook.
 */
class ApplyManifestsStepTest {
    private static final ObjectRef CONFIG_MAP = new ObjectRef("v1", "ConfigMap", "traefik", "notes");
    private static final ObjectRef DEPLOYMENT = new ObjectRef("apps/v1", "Deployment", "traefik", "traefik");
    private static final StepInfo INFO = StepInfos.onCluster(
            StepId.of("traefik"),
            "traefik",
            RetryPolicy.pollUntil(Duration.ofMinutes(1), Duration.ofSeconds(1), "pods"),
            List.of());
    private final FakeManifestApi fake = new FakeManifestApi();
    private Optional<String> missing = Optional.empty();

    private ApplyManifestsStep step() {
        return new ApplyManifestsStep(
                INFO,
                context -> List.of(
                        new KubernetesManifest(CONFIG_MAP, "notes\n"), new KubernetesManifest(DEPLOYMENT, "pods\n")),
                (api, context) -> missing,
                FakeManifestApi.spec(),
                fake.ports());
    }

    private void setReadyPods(int pods, String... annotations) {
        Map<String, Object> metadata = annotations.length == 0
                ? Map.of()
                : Map.of("annotations", Map.of(annotations[0], "x:apps/Deployment:traefik/traefik"));
        fake.putLive(
                DEPLOYMENT,
                Map.of(
                        "metadata",
                        metadata,
                        "spec",
                        Map.of("replicas", 2, "selector", Map.of("matchLabels", Map.of("app", "traefik"))),
                        "status",
                        Map.of("updatedReplicas", 2, "readyReplicas", pods)));
    }

    private void enableAutoSync() {
        fake.putLive(
                ArgoCdManifests.application("x"),
                Map.of("spec", Map.of("syncPolicy", Map.of("automated", Map.of("selfHeal", true)))));
    }

    @Test
    void createsMissingObjectsOnceInOrder() throws Exception {
        fake.comparisons.putAll(Map.of(CONFIG_MAP, ApplyState.ABSENT, DEPLOYMENT, ApplyState.ABSENT));
        ProbeResult.Needed needed = assertInstanceOf(ProbeResult.Needed.class, step().probe(fake));
        assertEquals(
                List.of(PlannedChange.Verb.CREATE, PlannedChange.Verb.CREATE),
                needed.changes().stream().map(PlannedChange::verb).toList());

        step().apply(fake);
        assertEquals(List.of(CONFIG_MAP, DEPLOYMENT), fake.applied);
        step().apply(fake);
        assertEquals(List.of(CONFIG_MAP, DEPLOYMENT), fake.applied);
    }

    /** The results, messages and changes must not depend on which parallel call finishes first. */
    @Test
    void keepsDeterministicOrderForManyObjects() throws Exception {
        List<KubernetesManifest> many = java.util.stream.IntStream.range(0, 40)
                .mapToObj(i -> new KubernetesManifest(
                        new ObjectRef(
                                "v1",
                                List.of("ConfigMap", "Deployment", "Namespace", "ValidatingWebhookConfiguration")
                                        .get(i % 4),
                                "",
                                "c" + i),
                        "x\n"))
                .toList();
        ApplyManifestsStep step = new ApplyManifestsStep(INFO, context -> many, FakeManifestApi.spec(), fake.ports());
        many.forEach(manifest -> fake.comparisons.put(manifest.ref(), ApplyState.ABSENT));
        assertEquals(
                many.stream().map(manifest -> manifest.ref().toString()).toList(),
                assertInstanceOf(ProbeResult.Needed.class, step.probe(fake)).changes().stream()
                        .map(PlannedChange::subject)
                        .toList());
        step.apply(fake);
        assertEquals(
                List.of("Namespace", "ConfigMap", "Deployment", "ValidatingWebhookConfiguration"),
                fake.applied.stream().map(ObjectRef::kind).distinct().toList());
        List<String> kinds = fake.applied.stream().map(ObjectRef::kind).toList();
        assertEquals(
                kinds.stream()
                        .sorted(java.util.Comparator.comparing(List.of(
                                "Namespace", "ConfigMap", "Deployment", "ValidatingWebhookConfiguration")::indexOf))
                        .toList(),
                kinds);

        many.subList(20, 40).forEach(manifest -> fake.comparisons.put(manifest.ref(), ApplyState.FOREIGN));
        for (int round = 0; round < 20; round++) {
            assertEquals(
                    many.get(20).ref().toString(),
                    assertInstanceOf(ProbeResult.Impossible.class, step.probe(fake))
                            .problem()
                            .args()
                            .get("object"));
        }
    }

    @Test
    void repairsOnlyDriftedObjects() throws Exception {
        setReadyPods(2);
        fake.comparisons.put(DEPLOYMENT, ApplyState.DIFFERENT);
        ProbeResult.Drifted drifted = assertInstanceOf(ProbeResult.Drifted.class, step().probe(fake));
        assertEquals(
                List.of(new PlannedChange(PlannedChange.Verb.CHANGE, DEPLOYMENT.toString(), "cluster")),
                drifted.repair());
        step().apply(fake);
        assertEquals(List.of(DEPLOYMENT), fake.applied);
        assertInstanceOf(ProbeResult.Satisfied.class, step().probe(fake));
    }

    @Test
    void rejectsAndNeverAppliesForeignObject() throws Exception {
        fake.comparisons.putAll(Map.of(CONFIG_MAP, ApplyState.ABSENT, DEPLOYMENT, ApplyState.FOREIGN));
        Problem problem = assertInstanceOf(ProbeResult.Impossible.class, step().probe(fake))
                .problem();
        assertEquals(ProblemCode.OBJECT_FOREIGN, problem.code());
        assertEquals(DEPLOYMENT.toString(), problem.args().get("object"));
        step().apply(fake);
        assertEquals(List.of(CONFIG_MAP), fake.applied);
    }

    @Test
    void leavesTrackedObjectToGitUnlessDeleted() throws Exception {
        setReadyPods(2, "argocd.argoproj.io/tracking-id");
        enableAutoSync();
        for (ApplyState applied : List.of(ApplyState.DIFFERENT, ApplyState.FOREIGN)) {
            fake.comparisons.put(DEPLOYMENT, applied);
            assertEquals(
                    "2 objects, pods, 1 as in Git",
                    assertInstanceOf(ProbeResult.Satisfied.class, step().probe(fake))
                            .evidence());
            step().apply(fake);
            assertEquals(List.of(), fake.applied);
        }
        fake.comparisons.put(DEPLOYMENT, ApplyState.ABSENT);
        assertInstanceOf(ProbeResult.Needed.class, step().probe(fake));
        step().apply(fake);
        assertEquals(List.of(DEPLOYMENT), fake.applied);
    }

    @Test
    void neitherRecreatesNorAwaitsObjectRemovedFromGit() throws Exception {
        fake.comparisons.put(DEPLOYMENT, ApplyState.ABSENT);
        fake.fileStates.put(DEPLOYMENT, GitOpsRepository.FileState.USER_MODIFIED);
        assertInstanceOf(ProbeResult.Needed.class, step().probe(fake), "nothing was handed over yet");
        fake.putLive(ArgoCdManifests.application("root"), Map.of());
        missing = Optional.of("no page");
        for (boolean acted : List.of(false, true)) {
            fake.applyCalled = acted;
            assertEquals(
                    "2 objects, 1 as in Git",
                    assertInstanceOf(ProbeResult.Satisfied.class, step().probe(fake))
                            .evidence());
        }
        step().apply(fake);
        assertEquals(List.of(), fake.applied);
    }

    /** The credential was rotated in Git, so the locally known value never appears. */
    @Test
    void acceptsSecretResealedByUser() throws Exception {
        ObjectRef sealed = new ObjectRef("bitnami.com/v1alpha1", "SealedSecret", "cert-manager", "dns-credential");
        fake.putLive(
                sealed,
                Map.of(
                        "metadata",
                        Map.of(
                                "annotations",
                                Map.of(
                                        "argocd.argoproj.io/tracking-id",
                                        "x:bitnami.com/SealedSecret:cert-manager/dns-credential"))));
        enableAutoSync();
        fake.comparisons.put(sealed, ApplyState.DIFFERENT);
        ApplyManifestsStep step = new ApplyManifestsStep(
                INFO,
                context -> List.of(new KubernetesManifest(sealed, "sealed\n")),
                (api, context) -> Optional.of("holds something else"),
                FakeManifestApi.spec(),
                fake.ports());
        assertEquals(
                sealed + ", 1 as in Git",
                assertInstanceOf(ProbeResult.Satisfied.class, step.probe(fake)).evidence());
    }

    @Test
    void commitsPlanChangeForTrackedObject() throws Exception {
        setReadyPods(2, "argocd.argoproj.io/tracking-id");
        enableAutoSync();
        fake.comparisons.put(DEPLOYMENT, ApplyState.DIFFERENT);
        fake.fileStates.put(DEPLOYMENT, GitOpsRepository.FileState.OUTDATED);
        ProbeResult.Drifted outdated = assertInstanceOf(ProbeResult.Drifted.class, step().probe(fake));
        assertEquals(
                List.of(new PlannedChange(PlannedChange.Verb.CHANGE, DEPLOYMENT.toString(), "repository")),
                outdated.repair());

        setRevision("one");
        fake.onPause = () -> {
            assertEquals(List.of(), fake.applied, "it would be set back");
            setRevision("two");
        };
        step().apply(fake);
        assertEquals(List.of("sleep"), fake.events);
        assertEquals(List.of(DEPLOYMENT), fake.applied, "a field that the plan names no more is Hearth's too");
        assertEquals(List.of(DEPLOYMENT), fake.committed);
        assertEquals(
                List.of("Application argocd/x"),
                fake.annotated.stream().map(ObjectRef::toString).toList(),
                "it is told to look");

        fake.fileStates.put(DEPLOYMENT, GitOpsRepository.FileState.COMMITTED);
        fake.comparisons.put(DEPLOYMENT, ApplyState.DIFFERENT);
        fake.applyCalled = true;
        assertEquals(
                "in Git, not in the cluster yet: " + DEPLOYMENT,
                assertInstanceOf(ProbeResult.Needed.class, step().probe(fake)).reason());
        fake.comparisons.put(DEPLOYMENT, ApplyState.SAME);
        assertEquals(
                "2 objects, pods",
                assertInstanceOf(ProbeResult.Satisfied.class, step().probe(fake))
                        .evidence());
    }

    private void setRevision(String commit) {
        fake.putLive(
                ArgoCdManifests.application("x"),
                Map.of(
                        "spec",
                        Map.of("syncPolicy", Map.of("automated", Map.of("prune", false))),
                        "status",
                        Map.of("sync", Map.of("revision", commit))));
    }

    @Test
    void appliesDirectlyWithoutAutoSyncUnlessUserChangedFile() throws Exception {
        setReadyPods(2, "argocd.argoproj.io/tracking-id");
        fake.putLive(
                ArgoCdManifests.application("x"),
                Map.of("spec", Map.of("syncPolicy", Map.of("automated", Map.of("selfHeal", true, "enabled", false)))));
        for (ApplyState applied : List.of(ApplyState.DIFFERENT, ApplyState.FOREIGN)) {
            fake.applied.clear();
            fake.comparisons.put(DEPLOYMENT, applied);
            fake.fileStates.put(DEPLOYMENT, GitOpsRepository.FileState.COMMITTED);
            assertEquals(
                    List.of(new PlannedChange(PlannedChange.Verb.CHANGE, DEPLOYMENT.toString(), "cluster")),
                    assertInstanceOf(ProbeResult.Drifted.class, step().probe(fake))
                            .repair());
            step().apply(fake);
            assertEquals(List.of(DEPLOYMENT), fake.applied);
            fake.comparisons.put(DEPLOYMENT, applied);
            fake.fileStates.put(DEPLOYMENT, GitOpsRepository.FileState.USER_MODIFIED);
            assertEquals(
                    "2 objects, pods, 1 as in Git",
                    assertInstanceOf(ProbeResult.Satisfied.class, step().probe(fake))
                            .evidence());
        }
    }

    @Test
    void reportsPodFailureAndFailsWhenPermanent() throws Exception {
        setReadyPods(1);
        fake.podStatus =
                "{containerStatuses: [{image: \"x:1\", state: {waiting: {reason: %s, message: \"x:1: not found\"}}}]}";
        fake.podStatus = fake.podStatus.formatted("ErrImagePull");
        ProbeResult.Stalled stalled = assertInstanceOf(ProbeResult.Stalled.class, step().probe(fake));
        assertEquals(DEPLOYMENT + " 1/2 ready, ErrImagePull x:1", stalled.reason());
        assertEquals(ProblemCode.IMAGE_MISSING, stalled.suspectedCause().code());
        fake.podStatus = fake.podStatus.replace("ErrImagePull", "ImagePullBackOff");
        assertEquals(
                ProblemCode.IMAGE_MISSING,
                assertInstanceOf(ProbeResult.Impossible.class, step().probe(fake))
                        .problem()
                        .code());
    }

    @Test
    void awaitsPodsBeforeReadinessCheck() throws Exception {
        missing = Optional.of("no address");
        setReadyPods(1);
        assertEquals(
                DEPLOYMENT + " 1/2 ready",
                assertInstanceOf(ProbeResult.Needed.class, step().probe(fake)).reason());
        setReadyPods(2);
        assertEquals(
                "no address",
                assertInstanceOf(ProbeResult.Needed.class, step().probe(fake)).reason());
        missing = Optional.empty();
        assertEquals(
                "2 objects, pods",
                assertInstanceOf(ProbeResult.Satisfied.class, step().probe(fake))
                        .evidence());
    }

    @Test
    void acceptsZeroReplicasExceptForDaemonSet() throws Exception {
        fake.putLive(DEPLOYMENT, Map.of("spec", Map.of("replicas", 0)));
        assertInstanceOf(ProbeResult.Satisfied.class, step().probe(fake));
        ObjectRef daemonSet = new ObjectRef("apps/v1", "DaemonSet", "metallb-system", "speaker");
        fake.putLive(daemonSet, Map.of("status", Map.of("desiredNumberScheduled", 0)));
        assertInstanceOf(
                ProbeResult.Needed.class,
                new ApplyManifestsStep(
                                INFO,
                                context -> List.of(new KubernetesManifest(daemonSet, "pods\n")),
                                FakeManifestApi.spec(),
                                fake.ports())
                        .probe(fake));
    }

    @Test
    void skipsComparisonWhilePodsStart() throws Exception {
        fake.applyCalled = true;
        setReadyPods(1);
        assertEquals(
                List.of(),
                assertInstanceOf(ProbeResult.Needed.class, step().probe(fake)).changes());
        assertEquals(List.of(), fake.comparedRefs);
        setReadyPods(2);
        fake.comparisons.put(CONFIG_MAP, ApplyState.DIFFERENT);
        assertInstanceOf(ProbeResult.Drifted.class, step().probe(fake));
    }

    @Test
    void abbreviatesLongChangeList() throws Exception {
        List<KubernetesManifest> many = java.util.stream.IntStream.range(0, 8)
                .mapToObj(i -> new KubernetesManifest(new ObjectRef("v1", "ConfigMap", "", "c" + i), "x\n"))
                .toList();
        many.forEach(manifest -> fake.comparisons.put(manifest.ref(), ApplyState.ABSENT));
        ProbeResult.Needed needed = assertInstanceOf(
                ProbeResult.Needed.class,
                new ApplyManifestsStep(INFO, context -> many, FakeManifestApi.spec(), fake.ports()).probe(fake));
        assertTrue(needed.reason().endsWith("ConfigMap c4 and 3 more"), needed.reason());
        assertEquals(8, needed.changes().size());
    }

    @Test
    void awaitsWebhookButFailsOnRejection() throws Exception {
        AwaitWebhookStep admission = new AwaitWebhookStep(
                INFO, new KubernetesManifest(CONFIG_MAP, "notes\n"), FakeManifestApi.spec(), fake.ports());
        Problem unavailable = Problem.blocking(ProblemCode.WEBHOOK_SILENT, Map.of("address", "x", "object", "y"))
                .withDetail("failed calling webhook")
                .withRetry(RetryHint.SOON);
        fake.dryRunFailure = unavailable;
        ProbeResult.Needed needed = assertInstanceOf(ProbeResult.Needed.class, admission.probe(fake));
        assertEquals("failed calling webhook", needed.reason());
        assertEquals(List.of(), needed.changes());
        admission.apply(fake);
        assertEquals(List.of(), fake.applied);

        fake.dryRunFailure = Problem.blocking(ProblemCode.API_REJECTED, Map.of("address", "x", "object", "y"));
        assertEquals(
                ProblemCode.API_REJECTED,
                Assertions.assertThrows(ProblemException.class, () -> admission.probe(fake))
                        .problem()
                        .code());
        fake.dryRunFailure = null;
        assertEquals(
                "dry run of " + CONFIG_MAP + " admitted",
                assertInstanceOf(ProbeResult.Satisfied.class, admission.probe(fake))
                        .evidence());
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.argocd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.platform.GitOwnershipMarker;
import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.manifest.ArgoCdManifests;
import dev.hearth.manifest.GitOpsLayout;
import dev.hearth.manifest.SealedSecretsManifests;
import dev.hearth.manifest.YamlDocuments;
import dev.hearth.provision.context.GitOpsRepository;
import dev.hearth.provision.context.PlatformOutputKeys;
import dev.hearth.provision.step.PlatformStepIds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArgoCdStepsTest {
    private static final String FILE = GitOpsLayout.path("traefik", FakeArgoCdEnvironment.TRAEFIK.ref());
    private static final String SYNCED =
            "{sync: {status: Synced}, health: {status: Healthy}, resources: [{kind: ConfigMap, name: settings, status: Synced}]}\n";

    @TempDir
    Path folder;

    private FakeArgoCdEnvironment fake;

    @BeforeEach
    void setUp() {
        fake = new FakeArgoCdEnvironment(folder);
        fake.put(FakeArgoCdEnvironment.TRAEFIK);
    }

    // desktop/repository

    @Test
    void writesTreeOnceToEmptyRepository() throws Exception {
        assertInstanceOf(ProbeResult.Satisfied.class, fake.run(repositoryStep()));
        assertEquals(
                List.of(".hearth", "README.md", "apps/manifests/root.yaml", "apps/manifests/traefik.yaml", FILE),
                List.copyOf(mainBranch().keySet()));
        assertEquals(FakeArgoCdEnvironment.TRAEFIK.yaml(), mainBranch().get(FILE));
        fake.actions.clear();
        assertInstanceOf(ProbeResult.Satisfied.class, fake.run(repositoryStep()));
        assertEquals(List.of(), fake.actions);
    }

    @Test
    void assignsSharedNamespaceToOwningComponent() throws Exception {
        KubernetesManifest namespace = YamlDocuments.toManifest(
                YamlDocuments.parse("apiVersion: v1\nkind: Namespace\nmetadata: {name: traefik}\n")
                        .getFirst());
        fake.certManagerManifests = List.of(namespace);
        GitOpsLayout tree = fake.treeBuilder().build(fake);
        assertEquals(
                List.of("traefik"),
                tree.components().stream()
                        .filter(part -> part.manifests().contains(namespace))
                        .map(GitOpsLayout.Component::name)
                        .toList());
    }

    @Test
    void keepsUserChangesAndDeletions() throws Exception {
        fake.run(repositoryStep());
        mainBranch().put(FILE, "theirs\n");
        mainBranch().remove("README.md");
        fake.actions.clear();
        assertInstanceOf(ProbeResult.Satisfied.class, fake.run(repositoryStep()));
        assertEquals(List.of(), fake.actions);
        fake.traefikManifest = ArgoCdManifests.configMap(FakeArgoCdEnvironment.TRAEFIK.ref(), Map.of("a", "new"));
        ProbeResult.Satisfied kept = assertInstanceOf(ProbeResult.Satisfied.class, fake.run(repositoryStep()));
        assertEquals("theirs\n", mainBranch().get(FILE));
        assertFalse(mainBranch().containsKey("README.md"));
        assertFalse(kept.evidence().isEmpty());
    }

    @Test
    void writesUpdatedManifests() throws Exception {
        fake.run(repositoryStep());
        fake.traefikManifest = ArgoCdManifests.configMap(FakeArgoCdEnvironment.TRAEFIK.ref(), Map.of("a", "new"));
        assertInstanceOf(ProbeResult.Satisfied.class, fake.run(repositoryStep()));
        assertEquals(fake.traefikManifest.yaml(), mainBranch().get(FILE));
        fake.traefikManifest =
                ArgoCdManifests.configMap(new ObjectRef("v1", "ConfigMap", "traefik", "other"), Map.of());
        assertInstanceOf(ProbeResult.Satisfied.class, fake.run(repositoryStep()));
        assertFalse(mainBranch().containsKey(FILE));
    }

    @Test
    void neverOverwritesUnrelatedFiles() throws Exception {
        Map<String, String> userFiles = Map.of(
                "kustomization.yaml", "theirs\n", "apps/manifests/old.yaml", "old\n", "apps/traefik/old.yaml", "old\n");
        fake.branches.put("main", new TreeMap<>(userFiles));
        Problem problem = assertThrows(ProblemException.class, () -> fake.run(repositoryStep()))
                .problem();
        assertEquals(ProblemCode.GIT_NOT_EMPTY, problem.code());
        assertEquals("hearth/home", problem.args().get("kept"));
        assertEquals(userFiles, mainBranch());
        assertEquals(
                List.of(
                        ".hearth",
                        "README.md",
                        "apps/manifests/root.yaml",
                        "apps/manifests/traefik.yaml",
                        FILE,
                        "kustomization.yaml"),
                List.copyOf(fake.branches.get("hearth/home").keySet()),
                "Argo CD would bring the old ones");
        fake.actions.clear();
        assertEquals(
                ProblemCode.GIT_NOT_EMPTY,
                assertInstanceOf(ProbeResult.Impossible.class, fake.run(repositoryStep()))
                        .problem()
                        .code());
        assertEquals(List.of(), fake.actions);
        fake.branches.put("main", new TreeMap<>(fake.branches.get("hearth/home")));
        assertInstanceOf(ProbeResult.Satisfied.class, fake.run(repositoryStep()), "merged, it is ours too");
    }

    @Test
    void neverOverwritesAnotherClustersBranch() throws Exception {
        fake.run(repositoryStep());
        mainBranch().put("apps/manifests/nextcloud.yaml", "home's own\n");
        Map<String, String> before = Map.copyOf(mainBranch());
        fake.traefikManifest = ArgoCdManifests.configMap(FakeArgoCdEnvironment.TRAEFIK.ref(), Map.of("a", "of cabin"));
        Problem problem = assertThrows(ProblemException.class, () -> fake.run(repositoryStep("cabin", "main")))
                .problem();
        assertEquals(ProblemCode.GIT_NOT_EMPTY, problem.code());
        assertEquals(
                "home hearth/cabin",
                problem.args().get("owner") + " " + problem.args().get("kept"));
        assertEquals(before, mainBranch());
        Map<String, String> cabinBranch = fake.branches.get("hearth/cabin");
        assertEquals(fake.traefikManifest.yaml(), cabinBranch.get(FILE));
        assertFalse(cabinBranch.containsKey("apps/manifests/nextcloud.yaml"), "cabin's Argo CD would bring it");
        assertInstanceOf(ProbeResult.Satisfied.class, fake.run(repositoryStep("cabin", "hearth/cabin")));

        List<GitOpsRepository.TrackedObject> changed = List.of(new GitOpsRepository.TrackedObject(
                "traefik", ArgoCdManifests.configMap(FakeArgoCdEnvironment.TRAEFIK.ref(), Map.of("a", "new"))));
        assertEquals(
                List.of(GitOpsRepository.FileState.USER_MODIFIED),
                List.copyOf(new ManagedGitOpsRepository(fake.repository(), "cabin")
                        .statesForUpdate(changed)
                        .values()));
    }

    @Test
    void rejectsHearthBranchOfAnotherCluster() throws Exception {
        assertInstanceOf(ProbeResult.Satisfied.class, fake.run(repositoryStep("home", "hearth/cabin")));
        fake.actions.clear();
        Problem problem = assertInstanceOf(
                        ProbeResult.Impossible.class, fake.run(repositoryStep("cabin", "hearth/cabin")))
                .problem();
        assertEquals("GIT_NOT_EMPTY home", problem.code() + " " + problem.args().get("owner"));
        assertEquals(List.of(), fake.actions);
    }

    /** Older releases wrote the index without the cluster name. */
    @Test
    void acceptsIndexWithoutClusterNameAndAddsItOnNextChange() throws Exception {
        fake.run(repositoryStep());
        String indexWithName = mainBranch().get(".hearth");
        mainBranch().put(".hearth", indexWithName.replace(GitOwnershipMarker.formatClusterLine("home"), ""));
        fake.actions.clear();
        assertInstanceOf(ProbeResult.Satisfied.class, fake.run(repositoryStep()));
        assertEquals(List.of(), fake.actions);
        fake.traefikManifest = ArgoCdManifests.configMap(FakeArgoCdEnvironment.TRAEFIK.ref(), Map.of("a", "new"));
        assertInstanceOf(ProbeResult.Satisfied.class, fake.run(repositoryStep()));
        assertEquals(java.util.Optional.of("home"), GitOwnershipMarker.findOwner(mainBranch()));
    }

    @Test
    void keepsStarterReadmeWithoutAsking() throws Exception {
        fake.branches.put("main", new TreeMap<>(Map.of("README.md", "# home\n", "LICENSE", "MIT\n")));
        assertInstanceOf(ProbeResult.Satisfied.class, fake.run(repositoryStep()));
        assertEquals("# home\n", mainBranch().get("README.md"));
    }

    @Test
    void showsPublicKeyWhenAuthenticationFails() {
        fake.gitFailure = java.util.Optional.of(
                Problem.blocking(ProblemCode.GIT_REFUSED, Map.of("host", "git.home", "url", "u", "credential", "k")));
        assertEquals(
                "ssh-ed25519 AAAA hearth home",
                assertThrows(ProblemException.class, () -> repositoryStep().probe(fake))
                        .problem()
                        .detail());
    }

    @Test
    void commitsPlanChangeAndKeepsUserChange() throws Exception {
        fake.run(repositoryStep());
        ManagedGitOpsRepository gitOps = new ManagedGitOpsRepository(fake.repository(), "home");
        KubernetesManifest desired = ArgoCdManifests.configMap(FakeArgoCdEnvironment.TRAEFIK.ref(), Map.of("a", "new"));
        List<GitOpsRepository.TrackedObject> changed = List.of(new GitOpsRepository.TrackedObject("traefik", desired));
        assertEquals(Map.of(desired.ref(), GitOpsRepository.FileState.OUTDATED), gitOps.statesForUpdate(changed));

        gitOps.write(changed);
        assertEquals(desired.yaml(), mainBranch().get(FILE));
        assertEquals(Map.of(desired.ref(), GitOpsRepository.FileState.COMMITTED), gitOps.statesForUpdate(changed));
        fake.traefikManifest = desired;
        fake.actions.clear();
        assertInstanceOf(ProbeResult.Satisfied.class, fake.run(repositoryStep()));
        assertEquals(List.of(), fake.actions, "it is known as Hearth's");

        mainBranch().put(FILE, "theirs\n");
        assertEquals(Map.of(desired.ref(), GitOpsRepository.FileState.USER_MODIFIED), gitOps.statesForUpdate(changed));
        assertEquals(Set.of(), gitOps.removed(List.of(desired.ref())));
        mainBranch().remove(FILE);
        assertEquals(Map.of(desired.ref(), GitOpsRepository.FileState.USER_MODIFIED), gitOps.statesForUpdate(changed));
        assertEquals(Set.of(desired.ref()), gitOps.removed(List.of(desired.ref(), ArgoCdManifests.INITIAL_PASSWORD)));
    }

    @Test
    void removesObsoleteFileAndIndexEntryUnlessUserChangedIt() throws Exception {
        fake.run(repositoryStep());
        ManagedGitOpsRepository gitOps = new ManagedGitOpsRepository(fake.repository(), "home");
        List<GitOpsRepository.ObsoleteObject> obsolete =
                List.of(new GitOpsRepository.ObsoleteObject("traefik", FakeArgoCdEnvironment.TRAEFIK.ref()));
        String before = mainBranch().get(FILE);
        mainBranch().put(FILE, "theirs\n");
        assertEquals(
                Map.of(FakeArgoCdEnvironment.TRAEFIK.ref(), GitOpsRepository.FileState.USER_MODIFIED),
                gitOps.statesForRemoval(obsolete));
        mainBranch().put(FILE, before);
        assertEquals(
                Map.of(FakeArgoCdEnvironment.TRAEFIK.ref(), GitOpsRepository.FileState.OUTDATED),
                gitOps.statesForRemoval(obsolete));
        gitOps.remove(obsolete);
        assertTrue(
                !mainBranch().containsKey(FILE) && !mainBranch().get(".hearth").contains(FILE),
                () -> mainBranch().keySet().toString());
        assertEquals(
                Map.of(FakeArgoCdEnvironment.TRAEFIK.ref(), GitOpsRepository.FileState.COMMITTED),
                gitOps.statesForRemoval(obsolete));
    }

    @Test
    void deletesApplicationsOfOldRepositoryRootFirst() throws Exception {
        GitOpsLayout before = new GitOpsLayout(
                "https://old.home/home.git",
                "main",
                fake.treeBuilder().build(fake).components());
        fake.put(before.application(before.components().getFirst(), true));
        fake.put(before.root());
        for (String url : List.of("https://old.home/home.git", FakeArgoCdEnvironment.TARGET.url())) {
            fake.objects.put(ArgoCdManifests.repositorySecret(url, Map.of()).ref(), new TreeMap<>());
        }
        fake.run(new CreateApplicationsStep(fake.info(), fake.treeBuilder()));
        assertEquals(
                List.of(
                        "delete Application argocd/root",
                        "delete Application argocd/traefik",
                        "delete "
                                + ArgoCdManifests.repositorySecret("https://old.home/home.git", Map.of())
                                        .ref()),
                fake.actions.stream().filter(each -> each.startsWith("delete")).toList());
        assertEquals(
                FakeArgoCdEnvironment.TARGET.url(),
                fake.textAt(ArgoCdManifests.application("traefik"), "spec", "source", "repoURL"));
        assertEquals(
                "", fake.textAt(ArgoCdManifests.application("traefik"), "spec", "syncPolicy", "automated", "selfHeal"));
    }

    // cluster/admin-password

    @Test
    void savesInitialPasswordBeforeDeletingSecret() throws Exception {
        fake.put(SealedSecretsManifests.plainSecret(
                ArgoCdManifests.INITIAL_PASSWORD, "Opaque", Map.of(), Map.of("password", Secret.of("canary-8802"))));
        PasswordFile file = new PasswordFile(folder.resolve("argocd-admin-password"));
        SaveAdminPasswordStep step =
                new SaveAdminPasswordStep(fake.info(), file, FakeArgoCdEnvironment.spec(), fake.ports());
        ProbeResult.Satisfied saved = assertInstanceOf(ProbeResult.Satisfied.class, fake.run(step));
        assertEquals(
                Secret.of("canary-8802"),
                saved.outputs().find(PlatformOutputKeys.ADMIN_PASSWORD).orElseThrow());
        assertFalse(saved.evidence().contains("canary"));
        assertEquals("canary-8802", Files.readString(file.path()));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file.path())));
        assertFalse(fake.objects.containsKey(ArgoCdManifests.INITIAL_PASSWORD));
        file.delete();
        assertTrue(
                assertInstanceOf(ProbeResult.Satisfied.class, fake.run(step))
                        .outputs()
                        .find(PlatformOutputKeys.ADMIN_PASSWORD)
                        .isEmpty(),
                "taken over by its owner");
    }

    @Test
    void keepsSecretWhenPasswordCannotBeSaved() throws Exception {
        fake.put(SealedSecretsManifests.plainSecret(
                ArgoCdManifests.INITIAL_PASSWORD, "Opaque", Map.of(), Map.of("password", Secret.of("canary-8802"))));
        SaveAdminPasswordStep step = new SaveAdminPasswordStep(
                fake.info(),
                new PasswordFile(Files.createFile(folder.resolve("file")).resolve("no-folder")),
                FakeArgoCdEnvironment.spec(),
                fake.ports());
        assertEquals(
                ProblemCode.STORE_UNWRITABLE,
                assertThrows(ProblemException.class, () -> fake.run(step))
                        .problem()
                        .code());
        assertTrue(fake.objects.containsKey(ArgoCdManifests.INITIAL_PASSWORD));
    }

    /** After a killed run, Argo CD may be applied but not started, so the password does not exist yet. */
    @Test
    void trustsMissingPasswordOnlyAfterArgoCdStarted() throws Exception {
        SaveAdminPasswordStep step = new SaveAdminPasswordStep(
                fake.info(),
                new PasswordFile(folder.resolve("argocd-admin-password")),
                FakeArgoCdEnvironment.spec(),
                fake.ports());
        assertInstanceOf(ProbeResult.Satisfied.class, step.probe(fake));
        assertEquals(List.of(PlatformStepIds.ARGO_CD), fake.reliedOn);
    }

    // cluster/applications

    @Test
    void annotatesObjectsBeforeCreatingApplication() throws Exception {
        CreateApplicationsStep step = new CreateApplicationsStep(fake.info(), fake.treeBuilder());
        fake.certManagerManifests = List.of(
                ArgoCdManifests.configMap(new ObjectRef("v1", "ConfigMap", "cert-manager", "removed"), Map.of()));
        assertInstanceOf(ProbeResult.Needed.class, fake.run(step));
        fake.setApplicationStatus("cert-manager", SYNCED);
        assertEquals(
                "traefik:/ConfigMap:traefik/settings",
                fake.textAt(
                        FakeArgoCdEnvironment.TRAEFIK.ref(),
                        "metadata",
                        "annotations",
                        "argocd.argoproj.io/tracking-id"));
        assertTrue(fake.actions.indexOf("annotate ConfigMap traefik/settings argocd.argoproj.io/tracking-id")
                < fake.actions.indexOf("apply Application argocd/traefik"));
        fake.setApplicationStatus("traefik", SYNCED);
        assertInstanceOf(ProbeResult.Satisfied.class, step.probe(fake));
    }

    @Test
    void reportsObjectsThatStayOutOfSync() throws Exception {
        CreateApplicationsStep step = new CreateApplicationsStep(fake.info(), fake.treeBuilder());
        fake.run(step);
        YamlDocuments.mappingAt(fake.objects.get(ArgoCdManifests.application("traefik")), "metadata")
                .put("creationTimestamp", "2026-11-22T10:00:00Z");
        String outOfSyncStatus =
                "{sync: {status: OutOfSync}, reconciledAt: \"2026-11-22T10:0%d:50Z\", resources: [{kind: Service, namespace: traefik, name: traefik, status: OutOfSync}]}\n";
        fake.setApplicationStatus("traefik", outOfSyncStatus.formatted(0).replace("50Z", "20Z"));
        assertInstanceOf(ProbeResult.Needed.class, step.probe(fake), "Argo CD may still be looking");
        fake.setApplicationStatus("traefik", outOfSyncStatus.formatted(1));
        Problem found =
                assertInstanceOf(ProbeResult.Impossible.class, step.probe(fake)).problem();
        assertEquals(ProblemCode.ARGO_OUT_OF_SYNC, found.code());
        assertEquals("Service traefik/traefik", found.args().get("objects"));
        fake.setApplicationStatus(
                "traefik",
                "{sync: {status: Unknown}, reconciledAt: \"2026-11-22T10:01:50Z\", conditions: [{type: ComparisonError, message: knownhosts}]}\n");
        assertEquals(
                ProblemCode.ARGO_CANNOT_COMPARE,
                assertInstanceOf(ProbeResult.Impossible.class, step.probe(fake))
                        .problem()
                        .code());
    }

    @Test
    void leavesAutoSyncedApplicationAlone() throws Exception {
        GitOpsLayout tree = fake.treeBuilder().build(fake);
        fake.put(tree.application(tree.components().getFirst(), true));
        fake.setApplicationStatus(
                "traefik",
                "{sync: {status: OutOfSync}, resources: [{kind: ConfigMap, name: settings, status: OutOfSync}]}\n");
        assertInstanceOf(
                ProbeResult.Satisfied.class, fake.run(new CreateApplicationsStep(fake.info(), fake.treeBuilder())));
        assertEquals(List.of(), fake.actions);
    }

    @Test
    void prunesObsoleteObjectsUnlessUserCreatedThem() throws Exception {
        fake.run(repositoryStep());
        GitOpsLayout tree = fake.treeBuilder().build(fake);
        fake.put(tree.application(tree.components().getFirst(), true));
        putAppliedConfigMap("before", "hearth");
        putAppliedConfigMap("theirs", "kubectl");
        fake.setApplicationStatus(
                "traefik",
                "{sync: {status: OutOfSync}, resources: [{kind: ConfigMap, namespace: traefik, name: settings, status: Synced}, "
                        + "{kind: ConfigMap, namespace: traefik, name: before, status: OutOfSync, requiresPruning: true}, "
                        + "{kind: ConfigMap, namespace: traefik, name: theirs, status: OutOfSync, requiresPruning: true}]}\n");
        assertInstanceOf(
                ProbeResult.Satisfied.class, fake.run(new CreateApplicationsStep(fake.info(), fake.treeBuilder())));
        assertEquals(
                List.of("delete ConfigMap traefik/before"),
                fake.actions.stream().filter(each -> each.startsWith("delete")).toList());
    }

    private void putAppliedConfigMap(String name, String manager) {
        fake.objects.put(
                new ObjectRef("v1", "ConfigMap", "traefik", name),
                YamlDocuments.parse("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: " + name
                                + ", namespace: traefik, annotations: {argocd.argoproj.io/tracking-id: 'traefik:x'}, managedFields: [{manager: "
                                + manager + "}]}\n")
                        .getFirst());
    }

    // cluster/hand-over

    @Test
    void enablesAutoSyncWithoutPruningAndDetectsRestarts() throws Exception {
        putPod("a", 0);
        EnableAutoSyncStep step = new EnableAutoSyncStep(fake.info(), fake.treeBuilder());
        fake.run(step);
        fake.setApplicationStatus("traefik", SYNCED);
        fake.setApplicationStatus("root", SYNCED.replace("Healthy", "Progressing"));
        assertInstanceOf(ProbeResult.Needed.class, step.probe(fake));
        fake.setApplicationStatus("root", SYNCED);
        assertTrue(assertInstanceOf(ProbeResult.Satisfied.class, step.probe(fake))
                .evidence()
                .contains("1 pods"));
        assertEquals(
                "false",
                fake.textAt(ArgoCdManifests.application("traefik"), "spec", "syncPolicy", "automated", "prune"));
        assertEquals(
                "true",
                fake.textAt(ArgoCdManifests.application("root"), "spec", "syncPolicy", "automated", "selfHeal"));
        putPod("a", 1);
        Problem restarted =
                assertInstanceOf(ProbeResult.Impossible.class, step.probe(fake)).problem();
        assertEquals(ProblemCode.ARGO_RESTARTED, restarted.code());
        assertEquals("traefik/a", restarted.args().get("pods"));
        fake.objects.remove(new ObjectRef("v1", "Pod", "traefik", "a"));
        assertInstanceOf(ProbeResult.Satisfied.class, step.probe(fake), "it was on its way out");
        putPod("b", 0);
        assertInstanceOf(ProbeResult.Impossible.class, step.probe(fake), "it was replaced");
        fake.applyCalled = false;
        assertInstanceOf(
                ProbeResult.Satisfied.class, step.probe(fake), "a later restart is no business of the hand-over");
    }

    // cluster/proof-push

    @Test
    void verifiesPushAndCleansUp() throws Exception {
        GitOpsLayout tree = fake.treeBuilder().build(fake);
        fake.put(tree.root());
        fake.put(tree.application(tree.components().getFirst(), true));
        fake.objects.put(ArgoCdManifests.application("argocd"), YamlDocuments.mutableContent(tree.root()));
        ObjectRef testConfigMap = new ObjectRef("v1", "ConfigMap", "argocd", "hearth-proof");
        fake.onPause = () -> {
            String pushed = mainBranch().get(GitOpsLayout.path("argocd", testConfigMap));
            if (pushed != null) {
                fake.put(new KubernetesManifest(testConfigMap, pushed));
            } else {
                assertTrue(fake.objects.containsKey(testConfigMap), "it is not taken away before Argo CD knows");
                fake.setApplicationStatus("argocd", "{sync: {revision: commit2}}\n");
            }
        };
        VerifyGitSyncStep step = new VerifyGitSyncStep(fake.info(), fake.treeBuilder(), fake.repository());
        assertInstanceOf(ProbeResult.Satisfied.class, fake.run(step));
        assertFalse(fake.objects.containsKey(testConfigMap));
        assertFalse(mainBranch().containsKey(GitOpsLayout.path("argocd", testConfigMap)));
        fake.driftedComponents.add("traefik");
        fake.applyCalled = true;
        assertEquals(
                "cluster/traefik: changed",
                assertInstanceOf(ProbeResult.Needed.class, step.probe(fake)).reason(),
                "it synced by itself for the first time");
        fake.applyCalled = false;
        fake.actions.clear();
        assertInstanceOf(ProbeResult.Satisfied.class, fake.run(step), "later on the component's own step says so");
        assertEquals(List.of(), fake.actions);
    }

    @Test
    void reportsArgoCdErrorWhenPushNeverSyncs() {
        fake.objects.put(
                ArgoCdManifests.application("argocd"),
                YamlDocuments.parse(
                                "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: argocd, namespace: argocd}\n")
                        .getFirst());
        fake.setApplicationStatus("argocd", "{conditions: [{type: ComparisonError, message: no route to host}]}\n");
        Problem problem = assertThrows(
                        ProblemException.class,
                        () -> fake.run(new VerifyGitSyncStep(fake.info(), fake.treeBuilder(), fake.repository())))
                .problem();
        assertEquals(ProblemCode.ARGO_CANNOT_COMPARE, problem.code());
        assertTrue(problem.detail().contains("no route to host"), problem.detail());
    }

    private WriteRepositoryStep repositoryStep() {
        return repositoryStep("home", "main");
    }

    private WriteRepositoryStep repositoryStep(String cluster, String branch) {
        PlannedRepository repository = new PlannedRepository(
                new GitTarget.Ssh(FakeArgoCdEnvironment.TARGET.url(), branch, null),
                fake.repository().git(),
                folder);
        return new WriteRepositoryStep(fake.info(), fake.treeBuilder(), repository, cluster, "read me\n");
    }

    private Map<String, String> mainBranch() {
        return fake.branches.get("main");
    }

    private void putPod(String name, int restarts) {
        fake.objects.put(
                new ObjectRef("v1", "Pod", "traefik", name),
                YamlDocuments.parse("""
                apiVersion: v1
                kind: Pod
                metadata: {name: %s, namespace: traefik, uid: "1"}
                status: {startTime: "2026-11-22T10:00:00Z", containerStatuses: [{restartCount: %d}]}
                """.formatted(name, restarts)).getFirst());
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.component.argocd;

import static dev.hearth.simulator.fixture.ProbeResultAssertions.evidenceOf;
import static dev.hearth.simulator.fixture.ProbeResultAssertions.reasonOf;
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
import dev.hearth.manifest.YamlDocuments;
import dev.hearth.provision.common.context.GitOpsRepository;
import dev.hearth.provision.common.context.PasswordFile;
import dev.hearth.provision.common.context.PlatformOutputKeys;
import dev.hearth.provision.component.argocd.manifest.ArgoCdManifests;
import dev.hearth.provision.component.argocd.manifest.GitOpsLayout;
import dev.hearth.provision.component.sealedsecrets.manifest.SealedSecretsManifests;
import dev.hearth.simulator.fixture.ClusterSpecs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArgoCdStepsTest {
    private static final String FILE = GitOpsLayout.path("traefik", ArgoCdFixture.TRAEFIK.ref());
    private static final String SYNCED =
            "{sync: {status: Synced}, health: {status: Healthy}, resources: [{kind: ConfigMap, name: settings, status: Synced}]}\n";

    @TempDir
    Path folder;

    private ArgoCdFixture fixture;

    @BeforeEach
    void setUp() {
        fixture = new ArgoCdFixture(folder);
        fixture.put(ArgoCdFixture.TRAEFIK);
    }

    // Tests of the step desktop/repository.

    @Test
    void writesTreeOnceToEmptyRepository() throws Exception {
        assertInstanceOf(ProbeResult.Satisfied.class, fixture.run(repositoryStep()));
        assertEquals(
                List.of(".hearth", "README.md", "apps/manifests/root.yaml", "apps/manifests/traefik.yaml", FILE),
                List.copyOf(mainBranch().keySet()));
        assertEquals(ArgoCdFixture.TRAEFIK.yaml(), mainBranch().get(FILE));
        fixture.events.clear();
        assertInstanceOf(ProbeResult.Satisfied.class, fixture.run(repositoryStep()));
        assertEquals(List.of(), fixture.events);
    }

    @Test
    void assignsSharedNamespaceToOwningComponent() throws Exception {
        KubernetesManifest namespace = YamlDocuments.toManifest(
                YamlDocuments.parse("apiVersion: v1\nkind: Namespace\nmetadata: {name: traefik}\n")
                        .getFirst());
        fixture.certManagerManifests = List.of(namespace);
        GitOpsLayout tree = fixture.treeBuilder().build(fixture);
        assertEquals(
                List.of("traefik"),
                tree.components().stream()
                        .filter(part -> part.manifests().contains(namespace))
                        .map(GitOpsLayout.Component::name)
                        .toList());
    }

    @Test
    void keepsUserChangesAndDeletions() throws Exception {
        fixture.run(repositoryStep());
        fixture.pushAsUser(Map.of(FILE, "theirs\n"));
        fixture.deleteAsUser("README.md");
        fixture.events.clear();
        assertInstanceOf(ProbeResult.Satisfied.class, fixture.run(repositoryStep()));
        assertEquals(List.of(), fixture.events);
        fixture.traefikManifest = ArgoCdManifests.configMap(ArgoCdFixture.TRAEFIK.ref(), Map.of("a", "new"));
        Problem problem = assertThrows(ProblemException.class, () -> fixture.run(repositoryStep()))
                .problem();
        assertEquals(ProblemCode.GIT_CONFLICT, problem.code());
        assertEquals(Map.of("file", FILE, "code", "invalid"), problem.args());
        assertEquals("theirs\n", mainBranch().get(FILE));

        fixture.pushAsUser(Map.of(FILE, "# mine\n" + ArgoCdFixture.TRAEFIK.yaml()));
        assertTrue(evidenceOf(fixture.run(repositoryStep())).endsWith("kept: README.md, " + FILE));
        assertEquals("# mine\n" + fixture.traefikManifest.yaml(), mainBranch().get(FILE));
        assertFalse(mainBranch().containsKey("README.md"));
    }

    @Test
    void doesNotStartToSyncSubfoldersOfExistingCluster() throws Exception {
        GitOpsLayout tree = fixture.treeBuilder().build(fixture);
        assertTrue(tree.recurse());

        fixture.put(new GitOpsLayout(tree.url(), tree.branch(), tree.components(), false).root());

        assertFalse(fixture.treeBuilder().build(fixture).recurse());
    }

    @Test
    void writesUpdatedManifests() throws Exception {
        fixture.run(repositoryStep());
        fixture.traefikManifest = ArgoCdManifests.configMap(ArgoCdFixture.TRAEFIK.ref(), Map.of("a", "new"));
        assertInstanceOf(ProbeResult.Satisfied.class, fixture.run(repositoryStep()));
        assertEquals(fixture.traefikManifest.yaml(), mainBranch().get(FILE));
        fixture.traefikManifest =
                ArgoCdManifests.configMap(new ObjectRef("v1", "ConfigMap", "traefik", "other"), Map.of());
        assertInstanceOf(ProbeResult.Satisfied.class, fixture.run(repositoryStep()));
        assertFalse(mainBranch().containsKey(FILE));
    }

    @Test
    void neverOverwritesUnrelatedFiles() throws Exception {
        Map<String, String> userFiles = Map.of(
                "kustomization.yaml", "theirs\n", "apps/manifests/old.yaml", "old\n", "apps/traefik/old.yaml", "old\n");
        fixture.pushAsUser(userFiles);
        Problem problem = assertThrows(ProblemException.class, () -> fixture.run(repositoryStep()))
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
                List.copyOf(fixture.head("hearth/home").files().keySet()),
                "Argo CD would deploy the old manifests");
        fixture.events.clear();
        assertEquals(
                ProblemCode.GIT_NOT_EMPTY,
                assertInstanceOf(ProbeResult.Impossible.class, fixture.run(repositoryStep()))
                        .problem()
                        .code());
        assertEquals(List.of(), fixture.events);
        fixture.deleteAsUser("apps/manifests/old.yaml", "apps/traefik/old.yaml");
        fixture.pushAsUser(fixture.head("hearth/home").files());
        assertInstanceOf(
                ProbeResult.Satisfied.class,
                fixture.run(repositoryStep()),
                "after the merge, Hearth manages the main branch");
    }

    @Test
    void neverOverwritesAnotherClustersBranch() throws Exception {
        fixture.run(repositoryStep());
        fixture.pushAsUser(Map.of("apps/manifests/nextcloud.yaml", "home's own\n"));
        Map<String, String> before = Map.copyOf(mainBranch());
        fixture.traefikManifest = ArgoCdManifests.configMap(ArgoCdFixture.TRAEFIK.ref(), Map.of("a", "of cabin"));
        Problem problem = assertThrows(ProblemException.class, () -> fixture.run(repositoryStep("cabin", "main")))
                .problem();
        assertEquals(ProblemCode.GIT_NOT_EMPTY, problem.code());
        assertEquals(
                "home hearth/cabin",
                problem.args().get("owner") + " " + problem.args().get("kept"));
        assertEquals(before, mainBranch());
        Map<String, String> cabinBranch = fixture.head("hearth/cabin").files();
        assertEquals(fixture.traefikManifest.yaml(), cabinBranch.get(FILE));
        assertFalse(
                cabinBranch.containsKey("apps/manifests/nextcloud.yaml"),
                "the other cluster's Argo CD would deploy it");
        assertInstanceOf(ProbeResult.Satisfied.class, fixture.run(repositoryStep("cabin", "hearth/cabin")));

        List<GitOpsRepository.TrackedObject> changed = List.of(new GitOpsRepository.TrackedObject(
                "traefik", ArgoCdManifests.configMap(ArgoCdFixture.TRAEFIK.ref(), Map.of("a", "new"))));
        assertEquals(
                List.of(GitOpsRepository.FileState.USER_MODIFIED),
                List.copyOf(new ManagedGitOpsRepository(fixture.repository(), ArgoCdFixture.claim("cabin"))
                        .statesForUpdate(changed)
                        .values()));
    }

    @Test
    void failsWhenRequestedHearthBranchBelongsToAnotherCluster() throws Exception {
        assertInstanceOf(ProbeResult.Satisfied.class, fixture.run(repositoryStep("home", "hearth/cabin")));
        fixture.events.clear();
        Problem problem = assertInstanceOf(
                        ProbeResult.Impossible.class, fixture.run(repositoryStep("cabin", "hearth/cabin")))
                .problem();
        assertEquals("GIT_NOT_EMPTY home", problem.code() + " " + problem.args().get("owner"));
        assertEquals(List.of(), fixture.events);
    }

    /** Older releases wrote the index without the cluster name. */
    @Test
    void acceptsIndexWithoutClusterNameAndAddsItOnNextChange() throws Exception {
        fixture.run(repositoryStep());
        String indexWithName = mainBranch().get(".hearth");
        fixture.pushAsUser(Map.of(".hearth", indexWithName.replace(GitOwnershipMarker.formatClusterLine("home"), "")));
        fixture.events.clear();
        assertInstanceOf(ProbeResult.Satisfied.class, fixture.run(repositoryStep()));
        assertEquals(List.of(), fixture.events);
        fixture.traefikManifest = ArgoCdManifests.configMap(ArgoCdFixture.TRAEFIK.ref(), Map.of("a", "new"));
        assertInstanceOf(ProbeResult.Satisfied.class, fixture.run(repositoryStep()));
        assertEquals(Optional.of("home"), GitOwnershipMarker.findOwner(mainBranch()));
    }

    @Test
    void keepsReadmeCreatedByGitHostWithoutAsking() throws Exception {
        fixture.pushAsUser(Map.of("README.md", "# home\n", "LICENSE", "MIT\n"));
        assertInstanceOf(ProbeResult.Satisfied.class, fixture.run(repositoryStep()));
        assertEquals("# home\n", mainBranch().get("README.md"));
        assertEquals("read me\n", mainBranch().get("apps/README.md"));
    }

    @Test
    void showsPublicKeyWhenAuthenticationFails() throws Exception {
        fixture.gitFailure = Optional.of(
                Problem.blocking(ProblemCode.GIT_REFUSED, Map.of("host", "git.home", "url", "u", "credential", "k")));
        assertEquals(
                fixture.repository().open().publicKey().orElseThrow(),
                assertThrows(ProblemException.class, () -> repositoryStep().probe(fixture))
                        .problem()
                        .detail());
    }

    @Test
    void commitsPlanChangeAndKeepsUserChange() throws Exception {
        fixture.run(repositoryStep());
        ManagedGitOpsRepository gitOps = new ManagedGitOpsRepository(fixture.repository(), ArgoCdFixture.claim("home"));
        KubernetesManifest desired = ArgoCdManifests.configMap(ArgoCdFixture.TRAEFIK.ref(), Map.of("a", "new"));
        List<GitOpsRepository.TrackedObject> changed = List.of(new GitOpsRepository.TrackedObject("traefik", desired));
        assertEquals(Map.of(desired.ref(), GitOpsRepository.FileState.OUTDATED), gitOps.statesForUpdate(changed));
        assertEquals(changed, gitOps.findOutdated(List.of(desired)));

        gitOps.write(changed);
        assertEquals(desired.yaml(), mainBranch().get(FILE));
        assertEquals(Map.of(desired.ref(), GitOpsRepository.FileState.COMMITTED), gitOps.statesForUpdate(changed));
        assertEquals(List.of(), gitOps.findOutdated(List.of(desired)));
        fixture.traefikManifest = desired;
        fixture.events.clear();
        assertInstanceOf(ProbeResult.Satisfied.class, fixture.run(repositoryStep()));
        assertEquals(List.of(), fixture.events, "the index records the file as written by Hearth");

        fixture.pushAsUser(Map.of(FILE, "theirs\n"));
        assertEquals(Map.of(desired.ref(), GitOpsRepository.FileState.USER_MODIFIED), gitOps.statesForUpdate(changed));
        assertEquals(Set.of(), gitOps.removed(List.of(desired.ref())));
        fixture.deleteAsUser(FILE);
        assertEquals(Map.of(desired.ref(), GitOpsRepository.FileState.USER_MODIFIED), gitOps.statesForUpdate(changed));
        assertEquals(Set.of(desired.ref()), gitOps.removed(List.of(desired.ref(), ArgoCdManifests.INITIAL_PASSWORD)));
    }

    @Test
    void keepsIndexEntriesOfStepsThatCommitInParallel() throws Exception {
        fixture.run(repositoryStep());
        ManagedGitOpsRepository gitOps = new ManagedGitOpsRepository(fixture.repository(), ArgoCdFixture.claim("home"));
        List<ObjectRef> objects = IntStream.range(0, 50)
                .mapToObj(number -> new ObjectRef("v1", "ConfigMap", "traefik", "parallel-" + number))
                .toList();
        List<Callable<ObjectRef>> steps = objects.stream()
                .<Callable<ObjectRef>>map(object -> () -> {
                    gitOps.write(List.of(new GitOpsRepository.TrackedObject(
                            "traefik", ArgoCdManifests.configMap(object, Map.of("a", "b")))));
                    return object;
                })
                .toList();

        try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
            for (Future<ObjectRef> step : threads.invokeAll(steps)) {
                String path = GitOpsLayout.path("traefik", step.get());
                assertTrue(mainBranch().get(".hearth").contains(path), path);
            }
        }
    }

    @Test
    void removesObsoleteFileAndIndexEntryUnlessUserChangedIt() throws Exception {
        fixture.run(repositoryStep());
        ManagedGitOpsRepository gitOps = new ManagedGitOpsRepository(fixture.repository(), ArgoCdFixture.claim("home"));
        List<GitOpsRepository.ObsoleteObject> obsolete =
                List.of(new GitOpsRepository.ObsoleteObject("traefik", ArgoCdFixture.TRAEFIK.ref()));
        String before = mainBranch().get(FILE);
        fixture.pushAsUser(Map.of(FILE, "theirs\n"));
        assertEquals(
                Map.of(ArgoCdFixture.TRAEFIK.ref(), GitOpsRepository.FileState.USER_MODIFIED),
                gitOps.statesForRemoval(obsolete));
        fixture.pushAsUser(Map.of(FILE, before));
        assertEquals(
                Map.of(ArgoCdFixture.TRAEFIK.ref(), GitOpsRepository.FileState.OUTDATED),
                gitOps.statesForRemoval(obsolete));
        gitOps.remove(obsolete);
        assertTrue(
                !mainBranch().containsKey(FILE) && !mainBranch().get(".hearth").contains(FILE),
                () -> mainBranch().keySet().toString());
        assertEquals(
                Map.of(ArgoCdFixture.TRAEFIK.ref(), GitOpsRepository.FileState.COMMITTED),
                gitOps.statesForRemoval(obsolete));
    }

    @Test
    void deletesApplicationsOfOldRepositoryStartingWithRootApplication() throws Exception {
        GitOpsLayout before = new GitOpsLayout(
                "https://old.home/home.git",
                "main",
                fixture.treeBuilder().build(fixture).components());
        fixture.put(before.application(before.components().getFirst(), true));
        fixture.put(before.root());
        for (String url : List.of("https://old.home/home.git", ArgoCdFixture.TARGET.url())) {
            fixture.put(ArgoCdManifests.repositorySecret(url, Map.of()).ref(), new TreeMap<>());
        }
        fixture.run(new CreateApplicationsStep(fixture.info(), fixture.treeBuilder()));
        assertEquals(
                List.of(
                        "delete Application argocd/root",
                        "delete Application argocd/traefik",
                        "delete "
                                + ArgoCdManifests.repositorySecret("https://old.home/home.git", Map.of())
                                        .ref()),
                fixture.events.stream()
                        .filter(each -> each.startsWith("delete"))
                        .toList());
        assertEquals(
                ArgoCdFixture.TARGET.url(),
                fixture.textAt(ArgoCdManifests.application("traefik"), "spec", "source", "repoURL"));
        assertEquals(
                "",
                fixture.textAt(ArgoCdManifests.application("traefik"), "spec", "syncPolicy", "automated", "selfHeal"));
    }

    // Tests of the step cluster/admin-password.

    @Test
    void savesInitialPasswordBeforeDeletingSecret() throws Exception {
        fixture.put(SealedSecretsManifests.plainSecret(
                ArgoCdManifests.INITIAL_PASSWORD, "Opaque", Map.of(), Map.of("password", Secret.of("canary-8802"))));
        PasswordFile file = new PasswordFile(folder.resolve("argocd-admin-password"));
        SaveAdminPasswordStep step =
                new SaveAdminPasswordStep(fixture.info(), file, ClusterSpecs.servers(1), fixture.ports());
        ProbeResult.Satisfied saved = assertInstanceOf(ProbeResult.Satisfied.class, fixture.run(step));
        assertEquals(
                Secret.of("canary-8802"),
                saved.outputs().find(PlatformOutputKeys.ADMIN_PASSWORD).orElseThrow());
        assertFalse(saved.evidence().message().english().contains("canary"));
        assertEquals("canary-8802", Files.readString(file.path()));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file.path())));
        assertFalse(fixture.exists(ArgoCdManifests.INITIAL_PASSWORD));
        file.delete();
        assertTrue(
                assertInstanceOf(ProbeResult.Satisfied.class, fixture.run(step))
                        .outputs()
                        .find(PlatformOutputKeys.ADMIN_PASSWORD)
                        .isEmpty(),
                "the user has deleted the password file");
    }

    @Test
    void keepsSecretWhenPasswordCannotBeSaved() throws Exception {
        fixture.put(SealedSecretsManifests.plainSecret(
                ArgoCdManifests.INITIAL_PASSWORD, "Opaque", Map.of(), Map.of("password", Secret.of("canary-8802"))));
        SaveAdminPasswordStep step = new SaveAdminPasswordStep(
                fixture.info(),
                new PasswordFile(Files.createFile(folder.resolve("file")).resolve("no-folder")),
                ClusterSpecs.servers(1),
                fixture.ports());
        assertEquals(
                ProblemCode.STORE_UNWRITABLE,
                assertThrows(ProblemException.class, () -> fixture.run(step))
                        .problem()
                        .code());
        assertTrue(fixture.exists(ArgoCdManifests.INITIAL_PASSWORD));
    }

    /**
     * After a killed run, Argo CD's manifests may be applied although Argo CD has not started, so the password Secret
     * does not exist yet.
     */
    @Test
    void acceptsMissingPasswordSecretOnlyAfterArgoCdHasStarted() throws Exception {
        SaveAdminPasswordStep step = new SaveAdminPasswordStep(
                fixture.info(),
                new PasswordFile(folder.resolve("argocd-admin-password")),
                ClusterSpecs.servers(1),
                fixture.ports());
        assertInstanceOf(ProbeResult.Satisfied.class, step.probe(fixture));
        assertEquals(List.of(ArgoCdSteps.INSTALL), fixture.requiredSteps);
    }

    // Tests of the step cluster/applications.

    @Test
    void annotatesObjectsBeforeCreatingApplication() throws Exception {
        CreateApplicationsStep step = new CreateApplicationsStep(fixture.info(), fixture.treeBuilder());
        fixture.certManagerManifests = List.of(
                ArgoCdManifests.configMap(new ObjectRef("v1", "ConfigMap", "cert-manager", "removed"), Map.of()));
        assertInstanceOf(ProbeResult.Needed.class, fixture.run(step));
        fixture.setApplicationStatus("cert-manager", SYNCED);
        assertEquals(
                "traefik:/ConfigMap:traefik/settings",
                fixture.textAt(
                        ArgoCdFixture.TRAEFIK.ref(), "metadata", "annotations", "argocd.argoproj.io/tracking-id"));
        assertEquals(
                List.of("annotate ConfigMap traefik/settings", "apply Application argocd/traefik"),
                fixture.events.stream()
                        .filter(event -> event.contains("traefik"))
                        .limit(2)
                        .toList());
        fixture.setApplicationStatus("traefik", SYNCED);
        assertInstanceOf(ProbeResult.Satisfied.class, step.probe(fixture));
    }

    @Test
    void reportsObjectsThatStayOutOfSync() throws Exception {
        CreateApplicationsStep step = new CreateApplicationsStep(fixture.info(), fixture.treeBuilder());
        fixture.run(step);
        fixture.patch(
                ArgoCdManifests.application("traefik"),
                Map.of("metadata", Map.of("creationTimestamp", "2026-11-22T10:00:00Z")));
        String outOfSyncStatus =
                "{sync: {status: OutOfSync}, reconciledAt: \"2026-11-22T10:0%d:50Z\", resources: [{kind: Service, namespace: traefik, name: traefik, status: OutOfSync}]}\n";
        fixture.setApplicationStatus("traefik", outOfSyncStatus.formatted(0).replace("50Z", "20Z"));
        assertInstanceOf(ProbeResult.Needed.class, step.probe(fixture), "Argo CD may still be comparing");
        fixture.setApplicationStatus("traefik", outOfSyncStatus.formatted(1));
        Problem found = assertInstanceOf(ProbeResult.Impossible.class, step.probe(fixture))
                .problem();
        assertEquals(ProblemCode.ARGO_OUT_OF_SYNC, found.code());
        assertEquals("Service traefik/traefik", found.args().get("objects"));
        fixture.setApplicationStatus(
                "traefik",
                "{sync: {status: Unknown}, reconciledAt: \"2026-11-22T10:01:50Z\", conditions: [{type: ComparisonError, message: knownhosts}]}\n");
        assertEquals(
                ProblemCode.ARGO_CANNOT_COMPARE,
                assertInstanceOf(ProbeResult.Impossible.class, step.probe(fixture))
                        .problem()
                        .code());
    }

    @Test
    void leavesAutoSyncedApplicationAlone() throws Exception {
        GitOpsLayout tree = fixture.treeBuilder().build(fixture);
        fixture.put(tree.application(tree.components().getFirst(), true));
        fixture.setApplicationStatus(
                "traefik",
                "{sync: {status: OutOfSync}, resources: [{kind: ConfigMap, name: settings, status: OutOfSync}]}\n");
        assertInstanceOf(
                ProbeResult.Satisfied.class,
                fixture.run(new CreateApplicationsStep(fixture.info(), fixture.treeBuilder())));
        assertEquals(List.of(), fixture.events);
    }

    @Test
    void prunesObsoleteObjectsUnlessUserCreatedThem() throws Exception {
        fixture.run(repositoryStep());
        GitOpsLayout tree = fixture.treeBuilder().build(fixture);
        fixture.put(tree.application(tree.components().getFirst(), true));
        putAppliedConfigMap("before", "hearth");
        putAppliedConfigMap("theirs", "kubectl");
        fixture.setApplicationStatus(
                "traefik",
                "{sync: {status: OutOfSync}, resources: [{kind: ConfigMap, namespace: traefik, name: settings, status: Synced}, "
                        + "{kind: ConfigMap, namespace: traefik, name: before, status: OutOfSync, requiresPruning: true}, "
                        + "{kind: ConfigMap, namespace: traefik, name: theirs, status: OutOfSync, requiresPruning: true}]}\n");
        assertInstanceOf(
                ProbeResult.Satisfied.class,
                fixture.run(new CreateApplicationsStep(fixture.info(), fixture.treeBuilder())));
        assertEquals(
                List.of("delete ConfigMap traefik/before"),
                fixture.events.stream()
                        .filter(each -> each.startsWith("delete"))
                        .toList());
    }

    private void putAppliedConfigMap(String name, String manager) {
        fixture.put(
                new ObjectRef("v1", "ConfigMap", "traefik", name),
                YamlDocuments.parse("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: " + name
                                + ", namespace: traefik, annotations: {argocd.argoproj.io/tracking-id: 'traefik:x'}, managedFields: [{manager: "
                                + manager + "}]}\n")
                        .getFirst());
    }

    // Tests of the step cluster/hand-over, which enables automatic sync.

    @Test
    void enablesAutoSyncWithoutPruningAndDetectsRestarts() throws Exception {
        putPod("a", 0);
        EnableAutoSyncStep step = new EnableAutoSyncStep(fixture.info(), fixture.treeBuilder());
        fixture.run(step);
        fixture.setApplicationStatus("traefik", SYNCED);
        assertInstanceOf(ProbeResult.Needed.class, step.probe(fixture), "root is not Synced yet");
        // A certificate that is being reissued keeps its Application Progressing.
        fixture.setApplicationStatus("root", SYNCED.replace("Healthy", "Progressing"));
        assertTrue(evidenceOf(step.probe(fixture)).contains("1 pod kept running"));
        assertEquals(
                "false",
                fixture.textAt(ArgoCdManifests.application("traefik"), "spec", "syncPolicy", "automated", "prune"));
        assertEquals(
                "true",
                fixture.textAt(ArgoCdManifests.application("root"), "spec", "syncPolicy", "automated", "selfHeal"));
        putPod("a", 1);
        Problem restarted = assertInstanceOf(ProbeResult.Impossible.class, step.probe(fixture))
                .problem();
        assertEquals(ProblemCode.ARGO_RESTARTED, restarted.code());
        assertEquals("traefik/a", restarted.args().get("pods"));
        fixture.remove(new ObjectRef("v1", "Pod", "traefik", "a"));
        assertInstanceOf(ProbeResult.Satisfied.class, step.probe(fixture), "the pod was terminating");
        putPod("b", 0);
        assertInstanceOf(ProbeResult.Impossible.class, step.probe(fixture), "the pod was replaced");
        fixture.applyCalled = false;
        assertInstanceOf(
                ProbeResult.Satisfied.class,
                step.probe(fixture),
                "a restart in a later run is not caused by enabling auto-sync");
    }

    // Tests of the step cluster/proof-push, which verifies that a push is synced.

    @Test
    void verifiesPushAndCleansUp() throws Exception {
        GitOpsLayout tree = fixture.treeBuilder().build(fixture);
        fixture.put(tree.root());
        fixture.put(ArgoCdManifests.application("sealed-secrets"), YamlDocuments.mutableContent(tree.root()));

        Queue<String> phases = new ArrayDeque<>(List.of("Running", "Succeeded"));
        ObjectRef testConfigMap = new ObjectRef("v1", "ConfigMap", "argocd", "hearth-proof");
        fixture.onPause = () -> {
            String pushed = mainBranch().get(GitOpsLayout.path("sealed-secrets", testConfigMap));
            if (pushed != null) {
                fixture.put(new KubernetesManifest(testConfigMap, pushed));
            } else {
                assertTrue(
                        fixture.exists(testConfigMap),
                        "the ConfigMap stays until Argo CD has seen its removal from Git");
                fixture.setApplicationStatus(
                        "sealed-secrets",
                        "{sync: {revision: '%s'}, operationState: {phase: %s}}\n"
                                .formatted(fixture.head("main").commit(), phases.remove()));
            }
        };
        VerifyGitSyncStep step = new VerifyGitSyncStep(fixture.info(), fixture.treeBuilder(), fixture.repository());
        assertInstanceOf(ProbeResult.Satisfied.class, fixture.run(step));
        assertFalse(fixture.exists(testConfigMap));
        assertTrue(phases.isEmpty(), "the ConfigMap stays until the running sync has ended");
        assertFalse(mainBranch().containsKey(GitOpsLayout.path("sealed-secrets", testConfigMap)));
        fixture.driftedComponents.add("traefik");
        fixture.applyCalled = true;
        assertEquals(
                "cluster/traefik: changed",
                reasonOf(ProbeResult.Needed.class, step.probe(fixture)),
                "drift after the first automatic sync is reported");
        fixture.applyCalled = false;
        fixture.events.clear();
        assertInstanceOf(
                ProbeResult.Satisfied.class, fixture.run(step), "in later runs the component's own step reports drift");
        assertEquals(List.of(), fixture.events);
    }

    @Test
    void reportsArgoCdErrorWhenPushNeverSyncs() {
        fixture.put(
                ArgoCdManifests.application("sealed-secrets"),
                YamlDocuments.parse(
                                "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: sealed-secrets, namespace: argocd}\n")
                        .getFirst());
        fixture.setApplicationStatus(
                "sealed-secrets", "{conditions: [{type: ComparisonError, message: no route to host}]}\n");
        Problem problem = assertThrows(
                        ProblemException.class,
                        () -> fixture.run(
                                new VerifyGitSyncStep(fixture.info(), fixture.treeBuilder(), fixture.repository())))
                .problem();
        assertEquals(ProblemCode.ARGO_CANNOT_COMPARE, problem.code());
        assertTrue(problem.detail().contains("no route to host"), problem.detail());
    }

    private WriteRepositoryStep repositoryStep() {
        return repositoryStep("home", "main");
    }

    private WriteRepositoryStep repositoryStep(String cluster, String branch) {
        PlannedGitRepository repository =
                fixture.repository(new GitTarget.Ssh(ArgoCdFixture.TARGET.url(), branch, null));
        return new WriteRepositoryStep(
                fixture.info(), fixture.treeBuilder(), repository, ArgoCdFixture.claim(cluster), _ -> "read me\n");
    }

    private Map<String, String> mainBranch() {
        return fixture.head("main").files();
    }

    private void putPod(String name, int restarts) {
        fixture.put(
                new ObjectRef("v1", "Pod", "traefik", name),
                YamlDocuments.parse("""
                apiVersion: v1
                kind: Pod
                metadata: {name: %s, namespace: traefik, uid: "1"}
                status: {startTime: "2026-11-22T10:00:00Z", containerStatuses: [{restartCount: %d}]}
                """.formatted(name, restarts)).getFirst());
    }
}

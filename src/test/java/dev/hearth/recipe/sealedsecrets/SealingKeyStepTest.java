// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.sealedsecrets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.plan.Patience;
import dev.hearth.engine.plan.Probe;
import dev.hearth.manifest.Documents;
import dev.hearth.manifest.SealedSecrets;
import dev.hearth.port.LiveObject;
import dev.hearth.port.Manifest;
import dev.hearth.port.ObjectRef;
import dev.hearth.recipe.shared.Kit;
import dev.hearth.recipe.shared.NodeStepInfo;
import dev.hearth.recipe.shared.PlatformIds;
import dev.hearth.recipe.shared.PlatformKeys;
import dev.hearth.recipe.shared.PlayedCluster;
import dev.hearth.recipe.shared.Safe;
import dev.hearth.sealing.SealingKeys;
import dev.hearth.sealing.TestKeys;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SealingKeyStepTest {
    private static final Instant NOW = Instant.parse("2026-11-22T12:00:00Z");
    private static final Path OWN = Path.of("/home/me/home.kit.age");
    private static final Path OLD = Path.of("/media/stick/old.kit.age");

    private static final ObjectRef CONTROLLER =
            new ObjectRef("apps/v1", "Deployment", "kube-system", "sealed-secrets-controller");

    private final PlayedCluster cluster = new PlayedCluster();

    @Test
    void aClusterWithoutKeysGetsOneThatItsControllerWillFind() throws Exception {
        SealingKeyStep step = step("");
        assertInstanceOf(Probe.Needed.class, step.probe(cluster));
        step.act(cluster);
        assertEquals(1, cluster.applied.size());
        assertEquals(
                1,
                cluster.list("v1", "Secret", "kube-system", "sealedsecrets.bitnami.com/sealed-secrets-key=active")
                        .size());
        assertEquals(
                "kubernetes.io/tls",
                cluster.objects.values().iterator().next().text("type").orElseThrow());
        SealingKeys keys = keys(step);
        assertEquals(
                NOW.plus(java.time.Duration.ofDays(3650)),
                keys.newest().certificate().until());
        step.act(cluster);
        assertEquals(1, cluster.applied.size(), "twice has the effect of once");
        assertFalse(cluster.log.toString().contains("MII"));
    }

    @Test
    void theNewestOfManyKeysComesFirst() throws Exception {
        cluster.put(SealedSecrets.key(TestKeys.upstream()));
        cluster.put(SealedSecrets.key(TestKeys.newer()));
        assertEquals(TestKeys.newer().certificate(), keys(step("")).newest().certificate());
        assertEquals(2, keys(step("")).all().size());
    }

    @Test
    void aMarkedSecretThatHoldsNoKeyIsNamed() {
        cluster.put(SealedSecrets.secret(
                new ObjectRef("v1", "Secret", "kube-system", "odd"),
                "Opaque",
                Map.of(SealedSecrets.KEY_LABEL, "active"),
                Map.of("tls.key", Secret.of("canary"), "tls.crt", Secret.of("canary"))));
        ProblemException thrown = assertThrows(ProblemException.class, () -> step("").probe(cluster));
        assertEquals(ProblemCode.SEALING_KEY_UNREADABLE, thrown.problem().code());
        assertEquals("Secret kube-system/odd", thrown.problem().args().get("object"));
        assertFalse(thrown.toString().contains("canary"));
    }

    @Test
    void aNewClusterTakesTheKeysOfTheKitThatThePlanNames() throws Exception {
        kit(OLD, "K10bbbb::server:x", SealedSecrets.key(TestKeys.upstream()), SealedSecrets.key(TestKeys.newer()));
        cluster.secrets.put(SecretRef.restorePassphrase(), Secret.of("old"));
        SealingKeyStep step = step(OLD.toString());
        step.act(cluster);
        assertEquals(
                List.of(TestKeys.newer().certificate(), TestKeys.upstream().certificate()),
                keys(step).all().stream().map(key -> key.certificate()).toList());
    }

    /** With a token in it that lets machines join, beside a key that is one. */
    @Test
    void nothingButTheKeysOfAStrangersKitGetsIntoTheCluster() throws Exception {
        Map<String, Secret> data = Map.of(
                "tls.crt",
                Secret.of(TestKeys.upstream().certificate().pem()),
                "tls.key",
                TestKeys.upstream().privateKey(),
                "token-id",
                Secret.of("abcdef"),
                "token-secret",
                Secret.of("0123456789abcdef"),
                "usage-bootstrap-authentication",
                Secret.of("true"));
        cluster.secrets.put(SecretRef.restorePassphrase(), Secret.of("old"));
        for (String name : List.of("bootstrap-token-abcdef", "sealed-secrets-key-of-theirs")) {
            ObjectRef token = new ObjectRef("v1", "Secret", "kube-public", name);
            kit(
                    OLD,
                    "K10bbbb::server:x",
                    SealedSecrets.secret(token, "bootstrap.kubernetes.io/token", Map.of("theirs", "yes"), data));
            cluster.objects.clear();
            step(OLD.toString()).act(cluster);
            Manifest made = SealedSecrets.key(TestKeys.upstream());
            ObjectRef place =
                    name.startsWith("sealed") ? new ObjectRef("v1", "Secret", "kube-system", name) : made.ref();
            assertEquals(List.of(place), List.copyOf(cluster.objects.keySet()));
            LiveObject key = cluster.objects.values().iterator().next();
            assertEquals(Documents.content(made).get("data"), key.content().get("data"));
            assertEquals("kubernetes.io/tls", key.text("type").orElseThrow());
            assertFalse(key.texts("metadata", "labels").containsKey("theirs"));
        }
    }

    @Test
    void aKeyThatOnlyTheKitHasIsAddedLater() throws Exception {
        kit(OLD, "K10bbbb::server:x", SealedSecrets.key(TestKeys.upstream()));
        cluster.put(SealedSecrets.key(TestKeys.newer()));
        cluster.secrets.put(SecretRef.restorePassphrase(), Secret.of("old"));
        SealingKeyStep step = step(OLD.toString());
        assertEquals(
                "1 keys of the kit absent",
                assertInstanceOf(Probe.Needed.class, step.probe(cluster)).why());
        step.act(cluster);
        assertEquals(2, keys(step).all().size());
    }

    /** It reads them when it starts, and would say of what was sealed for a later one that no key opens it. */
    @Test
    void aControllerThatRunsIsStartedAnewForKeysThatCome() throws Exception {
        ObjectRef pod = new ObjectRef("v1", "Pod", "kube-system", "sealed-secrets-controller-1");
        cluster.put(SealedSecrets.key(TestKeys.newer()));
        object(
                CONTROLLER,
                Map.of(),
                "spec",
                Map.of("selector", Map.of("matchLabels", Map.of("name", "sealed-secrets"))));
        object(pod, Map.of("labels", Map.of("name", "sealed-secrets"), "resourceVersion", "7"), "status", Map.of());
        assertEquals(1, keys(step("")).all().size());
        kit(OLD, "K10bbbb::server:x", SealedSecrets.key(TestKeys.upstream()));
        cluster.secrets.put(SecretRef.restorePassphrase(), Secret.of("old"));
        step(OLD.toString()).act(cluster);
        assertFalse(cluster.objects.containsKey(pod));

        // cut short before it was ended, or somebody else's key
        object(pod, Map.of("labels", Map.of("name", "sealed-secrets"), "resourceVersion", "7"), "status", Map.of());
        revise(SealedSecrets.key(TestKeys.upstream()), Map.of("resourceVersion", "8"));
        assertEquals(
                "keys came after the controller's start",
                assertInstanceOf(Probe.Needed.class, step("").probe(cluster)).why());
        step("").act(cluster);
        assertFalse(cluster.objects.containsKey(pod));

        object(pod, Map.of("labels", Map.of("name", "sealed-secrets"), "resourceVersion", "7"), "status", Map.of());
        revise(
                SealedSecrets.key(TestKeys.upstream()),
                Map.of("resourceVersion", "8", "generateName", "sealed-secrets-key"));
        assertEquals(2, keys(step("")).all().size(), "it knows what it made itself");
    }

    @Test
    void anotherKeyIsMadeOnceWhenItIsAskedForAndAKitCanHaveIt() throws Exception {
        cluster.put(SealedSecrets.key(TestKeys.upstream()));
        SealingKeyStep step = step("", cluster.safe(Path.of("/nowhere")).withNewKey());
        assertEquals(
                ProblemCode.KIT_PASSPHRASE_MISSING,
                assertThrows(ProblemException.class, () -> step.probe(cluster))
                        .problem()
                        .code());
        cluster.secrets.put(SecretRef.recoveryPassphrase(), Secret.of("own"));
        assertEquals(
                "another key is asked for",
                assertInstanceOf(Probe.Needed.class, step.probe(cluster)).why());
        step.act(cluster);
        assertEquals(
                TestKeys.upstream().certificate(),
                keys(step).all().getLast().certificate(),
                "the new one seals, though the other is of the same hour");
        step.act(cluster);
        assertEquals(2, keys(step).all().size(), "twice has the effect of once, and the old one stays");
    }

    private void revise(Manifest key, Map<String, Object> more) {
        Map<String, Object> content = new TreeMap<>(Documents.content(key));
        Map<String, Object> metadata = new TreeMap<>(more);
        metadata.put("labels", Map.of(SealedSecrets.KEY_LABEL, "active"));
        content.put("metadata", metadata);
        cluster.objects.put(key.ref(), new LiveObject(key.ref(), content));
    }

    private void object(ObjectRef ref, Map<String, Object> metadata, String part, Map<String, Object> value) {
        cluster.objects.put(ref, new LiveObject(ref, Map.of("metadata", metadata, part, value)));
    }

    @Test
    void keysMadeAfterTheSnapshotThatTheClusterWentBackToComeFromItsOwnKit() throws Exception {
        kit(
                OWN,
                PlayedCluster.TOKEN.revealText(),
                SealedSecrets.key(TestKeys.upstream()),
                SealedSecrets.key(TestKeys.newer()));
        cluster.put(SealedSecrets.key(TestKeys.upstream()));
        SealingKeyStep step = step("");
        assertEquals(
                1, keys(step).all().size(), "nobody is asked for a passphrase that a cluster with keys can do without");
        cluster.secrets.put(SecretRef.recoveryPassphrase(), Secret.of("own"));
        assertEquals(
                "1 keys of the kit absent",
                assertInstanceOf(Probe.Needed.class, step.probe(cluster)).why());
        step.act(cluster);
        assertEquals(TestKeys.newer().certificate(), keys(step).newest().certificate());
        cluster.objects.remove(SealedSecrets.key(TestKeys.newer()).ref());
        assertInstanceOf(Probe.Needed.class, step.probe(cluster), "that nothing was absent was known of other keys");
    }

    @Test
    void aKeyThatWasTakenOutOfUseStaysSoAndAnotherClustersKitIsLeftToTheStepThatWritesIt() throws Exception {
        cluster.secrets.put(SecretRef.recoveryPassphrase(), Secret.of("own"));
        cluster.put(SealedSecrets.key(TestKeys.upstream()));
        kit(
                OWN,
                PlayedCluster.TOKEN.revealText(),
                SealedSecrets.key(TestKeys.upstream()),
                SealedSecrets.key(TestKeys.newer()));
        cluster.put(SealedSecrets.secret(
                SealedSecrets.key(TestKeys.newer()).ref(),
                "kubernetes.io/tls",
                Map.of(SealedSecrets.KEY_LABEL, "compromised"),
                Map.of()));
        assertEquals(1, keys(step("")).all().size());
        cluster.objects.remove(SealedSecrets.key(TestKeys.newer()).ref());
        kit(OWN, "K10bbbb::server:x", SealedSecrets.key(TestKeys.newer()));
        assertEquals(1, keys(step("")).all().size());
        cluster.kits.put(OWN, Map.of(Kit.TOKEN, PlayedCluster.TOKEN, Kit.SEALING_KEYS, Secret.of("[")));
        assertEquals(1, keys(step("")).all().size());
    }

    @Test
    void aKitThatIsNotThereOrNotToBeOpenedStopsBeforeAnyKeyIsMade() {
        assertEquals(ProblemCode.KIT_MISSING, refused(step(OLD.toString())));
        kit(OLD, "K10bbbb::server:x", SealedSecrets.key(TestKeys.upstream()));
        assertEquals(ProblemCode.KIT_PASSPHRASE_MISSING, refused(step(OLD.toString())));
        assertEquals(List.of(), cluster.applied);
    }

    @Test
    void aClusterThatLostItsKeysGetsThemFromItsOwnKit() throws Exception {
        kit(OWN, PlayedCluster.TOKEN.revealText(), SealedSecrets.key(TestKeys.upstream()));
        cluster.secrets.put(SecretRef.recoveryPassphrase(), Secret.of("own"));
        SealingKeyStep step = step("");
        assertEquals(
                "0 keys; 1 in the kit",
                assertInstanceOf(Probe.Needed.class, step.probe(cluster)).why());
        step.act(cluster);
        assertEquals(TestKeys.upstream().certificate(), keys(step).newest().certificate());
    }

    @Test
    void aKitOfAnotherClusterInThePlaceOfOursStopsBeforeAnyKeyIsMade() {
        kit(OWN, "K10bbbb::server:x", SealedSecrets.key(TestKeys.upstream()));
        cluster.secrets.put(SecretRef.recoveryPassphrase(), Secret.of("own"));
        assertEquals(ProblemCode.KIT_OF_OTHER_CLUSTER, refused(step("")));
        assertEquals(List.of(), cluster.applied);
    }

    private ProblemCode refused(SealingKeyStep step) {
        assertThrows(ProblemException.class, () -> step.act(cluster));
        return assertThrows(ProblemException.class, () -> step.probe(cluster))
                .problem()
                .code();
    }

    private void kit(Path file, String token, Manifest... keys) {
        String yaml =
                String.join("---\n", List.of(keys).stream().map(Manifest::yaml).toList());
        cluster.kits.put(file, Map.of(Kit.TOKEN, Secret.of(token), Kit.SEALING_KEYS, Secret.of(yaml)));
    }

    private SealingKeys keys(SealingKeyStep step) throws Exception {
        return assertInstanceOf(Probe.Satisfied.class, step.probe(cluster))
                .outputs()
                .find(PlatformKeys.SEALING_KEYS)
                .orElseThrow();
    }

    private SealingKeyStep step(String restore) {
        return step(restore, cluster.safe(Path.of("/nowhere")));
    }

    private SealingKeyStep step(String restore, Safe safe) {
        ClusterSpec spec = PlayedCluster.spec(new ClusterDraft.Recovery(OWN.toString(), "desk", restore));
        PlatformSpec platform = Objects.requireNonNull(spec.platform());
        return new SealingKeyStep(
                NodeStepInfo.onCluster(PlatformIds.SEALING_KEY, "sealed-secrets", Patience.none(""), List.of()),
                spec,
                platform.recovery(),
                cluster.ports(),
                safe,
                InstantSource.fixed(NOW));
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.sealedsecrets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.engine.plan.RetryPolicy;
import dev.hearth.manifest.SealedSecretsManifests;
import dev.hearth.manifest.YamlDocuments;
import dev.hearth.provision.context.FakeCluster;
import dev.hearth.provision.context.PlatformOutputKeys;
import dev.hearth.provision.context.RecoveryStorage;
import dev.hearth.provision.recovery.OpenedRecoveryKit;
import dev.hearth.provision.step.PlatformStepIds;
import dev.hearth.provision.step.StepInfos;
import dev.hearth.sealing.SealingKeyFixtures;
import dev.hearth.sealing.SealingKeyRing;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class InstallSealingKeyStepTest {
    private static final Instant NOW = Instant.parse("2026-11-22T12:00:00Z");
    private static final Path OWN_KIT = Path.of("/home/me/home.kit.age");
    private static final Path OLD_KIT = Path.of("/media/stick/old.kit.age");

    private static final ObjectRef CONTROLLER =
            new ObjectRef("apps/v1", "Deployment", "kube-system", "sealed-secrets-controller");

    private final FakeCluster cluster = new FakeCluster();

    @Test
    void createsLabelledKeyInClusterWithoutKeys() throws Exception {
        InstallSealingKeyStep step = step("");
        assertInstanceOf(ProbeResult.Needed.class, step.probe(cluster));
        step.apply(cluster);
        assertEquals(1, cluster.applied.size());
        assertEquals(
                1,
                cluster.list("v1", "Secret", "kube-system", "sealedsecrets.bitnami.com/sealed-secrets-key=active")
                        .size());
        assertEquals(
                "kubernetes.io/tls",
                cluster.objects.values().iterator().next().text("type").orElseThrow());
        SealingKeyRing keys = probeKeys(step);
        assertEquals(
                NOW.plus(java.time.Duration.ofDays(3650)),
                keys.newest().certificate().notAfter());
        step.apply(cluster);
        assertEquals(1, cluster.applied.size(), "twice has the effect of once");
        assertFalse(cluster.log.toString().contains("MII"));
    }

    @Test
    void ordersNewestKeyFirst() throws Exception {
        cluster.put(SealedSecretsManifests.key(SealingKeyFixtures.upstream()));
        cluster.put(SealedSecretsManifests.key(SealingKeyFixtures.newer()));
        assertEquals(
                SealingKeyFixtures.newer().certificate(),
                probeKeys(step("")).newest().certificate());
        assertEquals(2, probeKeys(step("")).all().size());
    }

    @Test
    void reportsLabelledSecretWithoutValidKey() {
        cluster.put(SealedSecretsManifests.plainSecret(
                new ObjectRef("v1", "Secret", "kube-system", "odd"),
                "Opaque",
                Map.of(SealedSecretsManifests.KEY_LABEL, "active"),
                Map.of("tls.key", Secret.of("canary"), "tls.crt", Secret.of("canary"))));
        ProblemException thrown = assertThrows(ProblemException.class, () -> step("").probe(cluster));
        assertEquals(ProblemCode.SEALING_KEY_UNREADABLE, thrown.problem().code());
        assertEquals("Secret kube-system/odd", thrown.problem().args().get("object"));
        assertFalse(thrown.toString().contains("canary"));
    }

    @Test
    void restoresKeysFromKitNamedInPlan() throws Exception {
        putKit(
                OLD_KIT,
                "K10bbbb::server:x",
                SealedSecretsManifests.key(SealingKeyFixtures.upstream()),
                SealedSecretsManifests.key(SealingKeyFixtures.newer()));
        cluster.secrets.put(SecretRef.restorePassphrase(), Secret.of("old"));
        InstallSealingKeyStep step = step(OLD_KIT.toString());
        step.apply(cluster);
        assertEquals(
                List.of(
                        SealingKeyFixtures.newer().certificate(),
                        SealingKeyFixtures.upstream().certificate()),
                probeKeys(step).all().stream().map(key -> key.certificate()).toList());
    }

    /** The kit's Secret contains a bootstrap token, which would let hosts join, next to a valid key. */
    @Test
    void importsOnlyKeysFromUntrustedKit() throws Exception {
        Map<String, Secret> data = Map.of(
                "tls.crt",
                Secret.of(SealingKeyFixtures.upstream().certificate().pem()),
                "tls.key",
                SealingKeyFixtures.upstream().privateKey(),
                "token-id",
                Secret.of("abcdef"),
                "token-secret",
                Secret.of("0123456789abcdef"),
                "usage-bootstrap-authentication",
                Secret.of("true"));
        cluster.secrets.put(SecretRef.restorePassphrase(), Secret.of("old"));
        for (String name : List.of("bootstrap-token-abcdef", "sealed-secrets-key-of-theirs")) {
            ObjectRef token = new ObjectRef("v1", "Secret", "kube-public", name);
            putKit(
                    OLD_KIT,
                    "K10bbbb::server:x",
                    SealedSecretsManifests.plainSecret(
                            token, "bootstrap.kubernetes.io/token", Map.of("theirs", "yes"), data));
            cluster.objects.clear();
            step(OLD_KIT.toString()).apply(cluster);
            KubernetesManifest expected = SealedSecretsManifests.key(SealingKeyFixtures.upstream());
            ObjectRef expectedRef =
                    name.startsWith("sealed") ? new ObjectRef("v1", "Secret", "kube-system", name) : expected.ref();
            assertEquals(List.of(expectedRef), List.copyOf(cluster.objects.keySet()));
            LiveObject key = cluster.objects.values().iterator().next();
            assertEquals(
                    YamlDocuments.mutableContent(expected).get("data"),
                    key.content().get("data"));
            assertEquals("kubernetes.io/tls", key.text("type").orElseThrow());
            assertFalse(key.stringMap("metadata", "labels").containsKey("theirs"));
        }
    }

    @Test
    void addsKeyThatOnlyKitHas() throws Exception {
        putKit(OLD_KIT, "K10bbbb::server:x", SealedSecretsManifests.key(SealingKeyFixtures.upstream()));
        cluster.put(SealedSecretsManifests.key(SealingKeyFixtures.newer()));
        cluster.secrets.put(SecretRef.restorePassphrase(), Secret.of("old"));
        InstallSealingKeyStep step = step(OLD_KIT.toString());
        assertEquals(
                "1 keys of the kit absent",
                assertInstanceOf(ProbeResult.Needed.class, step.probe(cluster)).reason());
        step.apply(cluster);
        assertEquals(2, probeKeys(step).all().size());
    }

    /**
     * The controller reads keys at startup, and would report that no key can decrypt values sealed with a later one.
     */
    @Test
    void restartsControllerForAddedKeys() throws Exception {
        ObjectRef pod = new ObjectRef("v1", "Pod", "kube-system", "sealed-secrets-controller-1");
        cluster.put(SealedSecretsManifests.key(SealingKeyFixtures.newer()));
        putObject(
                CONTROLLER,
                Map.of(),
                "spec",
                Map.of("selector", Map.of("matchLabels", Map.of("name", "sealed-secrets"))));
        putObject(pod, Map.of("labels", Map.of("name", "sealed-secrets"), "resourceVersion", "7"), "status", Map.of());
        assertEquals(1, probeKeys(step("")).all().size());
        putKit(OLD_KIT, "K10bbbb::server:x", SealedSecretsManifests.key(SealingKeyFixtures.upstream()));
        cluster.secrets.put(SecretRef.restorePassphrase(), Secret.of("old"));
        step(OLD_KIT.toString()).apply(cluster);
        assertFalse(cluster.objects.containsKey(pod));

        // The run was interrupted before the pod was deleted, or the key was added manually.
        putObject(pod, Map.of("labels", Map.of("name", "sealed-secrets"), "resourceVersion", "7"), "status", Map.of());
        putKeyWithMetadata(SealedSecretsManifests.key(SealingKeyFixtures.upstream()), Map.of("resourceVersion", "8"));
        assertEquals(
                "keys came after the controller's start",
                assertInstanceOf(ProbeResult.Needed.class, step("").probe(cluster))
                        .reason());
        step("").apply(cluster);
        assertFalse(cluster.objects.containsKey(pod));

        putObject(pod, Map.of("labels", Map.of("name", "sealed-secrets"), "resourceVersion", "7"), "status", Map.of());
        putKeyWithMetadata(
                SealedSecretsManifests.key(SealingKeyFixtures.upstream()),
                Map.of("resourceVersion", "8", "generateName", "sealed-secrets-key"));
        assertEquals(2, probeKeys(step("")).all().size(), "it knows what it made itself");
    }

    @Test
    void generatesRequestedKeyOnceAndRequiresPassphrase() throws Exception {
        cluster.put(SealedSecretsManifests.key(SealingKeyFixtures.upstream()));
        InstallSealingKeyStep step =
                step("", cluster.recoveryStorage(Path.of("/nowhere")).withNewKey());
        assertEquals(
                ProblemCode.KIT_PASSPHRASE_MISSING,
                assertThrows(ProblemException.class, () -> step.probe(cluster))
                        .problem()
                        .code());
        cluster.secrets.put(SecretRef.recoveryPassphrase(), Secret.of("own"));
        assertEquals(
                "another key is asked for",
                assertInstanceOf(ProbeResult.Needed.class, step.probe(cluster)).reason());
        step.apply(cluster);
        assertEquals(
                SealingKeyFixtures.upstream().certificate(),
                probeKeys(step).all().getLast().certificate(),
                "the new one seals, though the other is of the same hour");
        step.apply(cluster);
        assertEquals(2, probeKeys(step).all().size(), "twice has the effect of once, and the old one stays");
    }

    private void putKeyWithMetadata(KubernetesManifest key, Map<String, Object> extraMetadata) {
        Map<String, Object> content = new TreeMap<>(YamlDocuments.mutableContent(key));
        Map<String, Object> metadata = new TreeMap<>(extraMetadata);
        metadata.put("labels", Map.of(SealedSecretsManifests.KEY_LABEL, "active"));
        content.put("metadata", metadata);
        cluster.objects.put(key.ref(), new LiveObject(key.ref(), content));
    }

    private void putObject(ObjectRef ref, Map<String, Object> metadata, String part, Map<String, Object> value) {
        cluster.objects.put(ref, new LiveObject(ref, Map.of("metadata", metadata, part, value)));
    }

    @Test
    void restoresKeysNewerThanSnapshotFromOwnKit() throws Exception {
        putKit(
                OWN_KIT,
                FakeCluster.TOKEN.revealText(),
                SealedSecretsManifests.key(SealingKeyFixtures.upstream()),
                SealedSecretsManifests.key(SealingKeyFixtures.newer()));
        cluster.put(SealedSecretsManifests.key(SealingKeyFixtures.upstream()));
        InstallSealingKeyStep step = step("");
        assertEquals(
                1,
                probeKeys(step).all().size(),
                "nobody is asked for a passphrase that a cluster with keys can do without");
        cluster.secrets.put(SecretRef.recoveryPassphrase(), Secret.of("own"));
        assertEquals(
                "1 keys of the kit absent",
                assertInstanceOf(ProbeResult.Needed.class, step.probe(cluster)).reason());
        step.apply(cluster);
        assertEquals(
                SealingKeyFixtures.newer().certificate(),
                probeKeys(step).newest().certificate());
        cluster.objects.remove(
                SealedSecretsManifests.key(SealingKeyFixtures.newer()).ref());
        assertInstanceOf(
                ProbeResult.Needed.class, step.probe(cluster), "that nothing was absent was known of other keys");
    }

    @Test
    void ignoresDeactivatedKeyAndUnusableKit() throws Exception {
        cluster.secrets.put(SecretRef.recoveryPassphrase(), Secret.of("own"));
        cluster.put(SealedSecretsManifests.key(SealingKeyFixtures.upstream()));
        putKit(
                OWN_KIT,
                FakeCluster.TOKEN.revealText(),
                SealedSecretsManifests.key(SealingKeyFixtures.upstream()),
                SealedSecretsManifests.key(SealingKeyFixtures.newer()));
        cluster.put(SealedSecretsManifests.plainSecret(
                SealedSecretsManifests.key(SealingKeyFixtures.newer()).ref(),
                "kubernetes.io/tls",
                Map.of(SealedSecretsManifests.KEY_LABEL, "compromised"),
                Map.of()));
        assertEquals(1, probeKeys(step("")).all().size());
        cluster.objects.remove(
                SealedSecretsManifests.key(SealingKeyFixtures.newer()).ref());
        putKit(OWN_KIT, "K10bbbb::server:x", SealedSecretsManifests.key(SealingKeyFixtures.newer()));
        assertEquals(1, probeKeys(step("")).all().size());
        cluster.kits.put(
                OWN_KIT,
                Map.of(OpenedRecoveryKit.TOKEN, FakeCluster.TOKEN, OpenedRecoveryKit.SEALING_KEYS, Secret.of("[")));
        assertEquals(1, probeKeys(step("")).all().size());
    }

    @Test
    void failsBeforeGeneratingKeyWhenKitIsMissingOrLocked() {
        assertEquals(ProblemCode.KIT_MISSING, applyAndProbeFailure(step(OLD_KIT.toString())));
        putKit(OLD_KIT, "K10bbbb::server:x", SealedSecretsManifests.key(SealingKeyFixtures.upstream()));
        assertEquals(ProblemCode.KIT_PASSPHRASE_MISSING, applyAndProbeFailure(step(OLD_KIT.toString())));
        assertEquals(List.of(), cluster.applied);
    }

    @Test
    void restoresLostKeysFromOwnKit() throws Exception {
        putKit(OWN_KIT, FakeCluster.TOKEN.revealText(), SealedSecretsManifests.key(SealingKeyFixtures.upstream()));
        cluster.secrets.put(SecretRef.recoveryPassphrase(), Secret.of("own"));
        InstallSealingKeyStep step = step("");
        assertEquals(
                "0 keys; 1 in the kit",
                assertInstanceOf(ProbeResult.Needed.class, step.probe(cluster)).reason());
        step.apply(cluster);
        assertEquals(
                SealingKeyFixtures.upstream().certificate(),
                probeKeys(step).newest().certificate());
    }

    @Test
    void failsBeforeGeneratingKeyWhenKitIsOfAnotherCluster() {
        putKit(OWN_KIT, "K10bbbb::server:x", SealedSecretsManifests.key(SealingKeyFixtures.upstream()));
        cluster.secrets.put(SecretRef.recoveryPassphrase(), Secret.of("own"));
        assertEquals(ProblemCode.KIT_OF_OTHER_CLUSTER, applyAndProbeFailure(step("")));
        assertEquals(List.of(), cluster.applied);
    }

    private ProblemCode applyAndProbeFailure(InstallSealingKeyStep step) {
        assertThrows(ProblemException.class, () -> step.apply(cluster));
        return assertThrows(ProblemException.class, () -> step.probe(cluster))
                .problem()
                .code();
    }

    private void putKit(Path file, String token, KubernetesManifest... keys) {
        String yaml = String.join(
                "---\n", List.of(keys).stream().map(KubernetesManifest::yaml).toList());
        cluster.kits.put(
                file,
                Map.of(OpenedRecoveryKit.TOKEN, Secret.of(token), OpenedRecoveryKit.SEALING_KEYS, Secret.of(yaml)));
    }

    private SealingKeyRing probeKeys(InstallSealingKeyStep step) throws Exception {
        return assertInstanceOf(ProbeResult.Satisfied.class, step.probe(cluster))
                .outputs()
                .find(PlatformOutputKeys.SEALING_KEYS)
                .orElseThrow();
    }

    private InstallSealingKeyStep step(String restore) {
        return step(restore, cluster.recoveryStorage(Path.of("/nowhere")));
    }

    private InstallSealingKeyStep step(String restore, RecoveryStorage storage) {
        ClusterSpec spec = FakeCluster.spec(new ClusterDraft.Recovery(OWN_KIT.toString(), "desk", restore));
        PlatformSpec platform = Objects.requireNonNull(spec.platform());
        return new InstallSealingKeyStep(
                StepInfos.onCluster(
                        PlatformStepIds.SEALING_KEY, "sealed-secrets", RetryPolicy.immediate(""), List.of()),
                spec,
                platform.recovery(),
                cluster.ports(),
                storage,
                InstantSource.fixed(NOW));
    }
}

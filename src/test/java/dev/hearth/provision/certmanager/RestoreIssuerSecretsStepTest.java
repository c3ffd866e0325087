// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.certmanager;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.engine.plan.RetryPolicy;
import dev.hearth.manifest.AcmeIssuerManifests;
import dev.hearth.manifest.PrivateCaManifests;
import dev.hearth.manifest.SealedSecretsManifests;
import dev.hearth.manifest.TraefikManifests;
import dev.hearth.manifest.YamlDocuments;
import dev.hearth.provision.context.FakeCluster;
import dev.hearth.provision.recovery.OpenedRecoveryKit;
import dev.hearth.provision.step.PlatformStepIds;
import dev.hearth.provision.step.StepInfos;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RestoreIssuerSecretsStepTest {
    private static final Path OLD_KIT = Path.of("/media/stick/old.kit.age");
    private static final KubernetesManifest ACCOUNT = account("cert-manager", "letsencrypt-production-account");
    private final FakeCluster cluster = new FakeCluster();

    @BeforeEach
    void createKit() {
        cluster.kits.put(
                OLD_KIT,
                Map.of(
                        OpenedRecoveryKit.ISSUERS,
                        Secret.of(ACCOUNT.yaml() + "---\n"
                                + account("shop", "own-account").yaml())));
        cluster.secrets.put(SecretRef.restorePassphrase(), Secret.of("old"));
    }

    @Test
    void restoresAccountOnce() throws Exception {
        RestoreIssuerSecretsStep step = step();
        assertEquals(
                List.of(ACCOUNT.ref().toString()),
                assertInstanceOf(ProbeResult.Needed.class, step.probe(cluster)).changes().stream()
                        .map(each -> each.subject())
                        .toList());
        step.apply(cluster);
        assertInstanceOf(ProbeResult.Satisfied.class, step.probe(cluster));
        step.apply(cluster);
        assertEquals(
                List.of(ACCOUNT.ref()),
                cluster.applied.stream().map(KubernetesManifest::ref).toList(),
                "that of an issuer of the owner's has no namespace yet");
        assertEquals(
                YamlDocuments.mutableContent(ACCOUNT).get("data"),
                cluster.objects.get(ACCOUNT.ref()).content().get("data"));
        assertFalse(cluster.log.toString().contains("canary"));
    }

    @Test
    void keepsAccountInUse() throws Exception {
        cluster.put(YamlDocuments.toManifest(
                YamlDocuments.parse("apiVersion: cert-manager.io/v1\nkind: ClusterIssuer\nmetadata: {name: "
                                + AcmeIssuerManifests.PRODUCTION.name() + "}\n")
                        .getFirst()));
        assertInstanceOf(ProbeResult.Satisfied.class, step().probe(cluster));
        cluster.objects.clear();
        cluster.secrets.clear();
        assertInstanceOf(ProbeResult.Satisfied.class, step().probe(cluster), "restored long ago");
        assertTrue(cluster.applied.isEmpty());
    }

    /** A CA whose weekly limit is exhausted still registers the cluster's account. */
    @Test
    void restoresMissingCertificate() throws Exception {
        KubernetesManifest certificate = SealedSecretsManifests.plainSecret(
                TraefikManifests.CERTIFICATE, "kubernetes.io/tls", Map.of(), Map.of("tls.key", Secret.of("canary")));
        cluster.kits.put(
                OLD_KIT,
                Map.of(
                        OpenedRecoveryKit.ISSUERS,
                        Secret.of(ACCOUNT.yaml()),
                        OpenedRecoveryKit.CERTIFICATE,
                        Secret.of(certificate.yaml())));
        cluster.put(YamlDocuments.toManifest(
                YamlDocuments.parse("apiVersion: cert-manager.io/v1\nkind: ClusterIssuer\nmetadata: {name: "
                                + AcmeIssuerManifests.PRODUCTION.name() + "}\n")
                        .getFirst()));
        step().apply(cluster);
        assertEquals(
                List.of(TraefikManifests.namespace().ref(), TraefikManifests.CERTIFICATE),
                cluster.applied.stream().map(KubernetesManifest::ref).toList());
        cluster.kits.clear();
        assertInstanceOf(ProbeResult.Satisfied.class, step().probe(cluster));
    }

    /** The user's devices trust this CA. */
    @Test
    void restoresPrivateCaWithoutItsCertificates() throws Exception {
        KubernetesManifest authority = SealedSecretsManifests.plainSecret(
                PrivateCaManifests.SECRET, "kubernetes.io/tls", Map.of(), Map.of("tls.key", Secret.of("canary")));
        cluster.kits.put(
                OLD_KIT,
                Map.of(
                        OpenedRecoveryKit.ISSUERS,
                        Secret.of(authority.yaml()),
                        OpenedRecoveryKit.CERTIFICATE,
                        Secret.of(account("traefik", "wildcard-tls").yaml())));
        step(PrivateCaManifests.ISSUER).apply(cluster);
        assertEquals(
                List.of(PrivateCaManifests.SECRET),
                cluster.applied.stream().map(KubernetesManifest::ref).toList());
    }

    @Test
    void ignoresOrRejectsOtherObjectsInUntrustedKit() throws Exception {
        KubernetesManifest certificate = SealedSecretsManifests.plainSecret(
                TraefikManifests.CERTIFICATE, "kubernetes.io/tls", Map.of(), Map.of("tls.key", Secret.of("canary")));
        cluster.kits.put(
                OLD_KIT,
                Map.of(
                        OpenedRecoveryKit.CERTIFICATE,
                        Secret.of(certificate.yaml() + "---\n"
                                + account("kube-system", "k3s-serving").yaml())));
        step().apply(cluster);
        assertEquals(
                List.of(TraefikManifests.namespace().ref(), TraefikManifests.CERTIFICATE),
                cluster.applied.stream().map(KubernetesManifest::ref).toList());
        cluster.kits.put(OLD_KIT, Map.of(OpenedRecoveryKit.ISSUERS, Secret.of(ACCOUNT.yaml() + """
                ---
                apiVersion: apps/v1
                kind: DaemonSet
                metadata: {name: canary, namespace: cert-manager}
                """)));
        assertEquals(
                ProblemCode.KIT_DAMAGED,
                assertThrows(ProblemException.class, () -> step().apply(cluster))
                        .problem()
                        .code());
        assertEquals(2, cluster.applied.size());
    }

    private RestoreIssuerSecretsStep step() {
        return step(AcmeIssuerManifests.PRODUCTION);
    }

    private RestoreIssuerSecretsStep step(ObjectRef issuer) {
        return new RestoreIssuerSecretsStep(
                StepInfos.onCluster(
                        PlatformStepIds.ACME_ACCOUNTS, "cert-manager", RetryPolicy.immediate("it"), List.of()),
                issuer,
                OLD_KIT,
                FakeCluster.spec(new ClusterDraft.Recovery("/home/me/home.kit.age", "desk", OLD_KIT.toString())),
                cluster.ports(),
                cluster.recoveryStorage(Path.of("home")));
    }

    private static KubernetesManifest account(String namespace, String name) {
        return SealedSecretsManifests.plainSecret(
                new ObjectRef("v1", "Secret", namespace, name),
                "Opaque",
                Map.of(),
                Map.of("tls.key", Secret.of("canary " + name)));
    }
}

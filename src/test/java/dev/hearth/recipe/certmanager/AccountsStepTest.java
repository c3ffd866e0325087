// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.certmanager;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.plan.Patience;
import dev.hearth.engine.plan.Probe;
import dev.hearth.manifest.AcmeIssuers;
import dev.hearth.manifest.Documents;
import dev.hearth.manifest.PrivateAuthority;
import dev.hearth.manifest.SealedSecrets;
import dev.hearth.manifest.Traefik;
import dev.hearth.port.Manifest;
import dev.hearth.port.ObjectRef;
import dev.hearth.recipe.shared.Kit;
import dev.hearth.recipe.shared.NodeStepInfo;
import dev.hearth.recipe.shared.PlatformIds;
import dev.hearth.recipe.shared.PlayedCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AccountsStepTest {
    private static final Path OLD = Path.of("/media/stick/old.kit.age");
    private static final Manifest ACCOUNT = account("cert-manager", "letsencrypt-production-account");
    private final PlayedCluster cluster = new PlayedCluster();

    @BeforeEach
    void aKit() {
        cluster.kits.put(
                OLD,
                Map.of(
                        Kit.ISSUERS,
                        Secret.of(ACCOUNT.yaml() + "---\n"
                                + account("shop", "own-account").yaml())));
        cluster.secrets.put(SecretRef.restorePassphrase(), Secret.of("old"));
    }

    @Test
    void theAccountComesBackOnce() throws Exception {
        AccountsStep step = step();
        assertEquals(
                List.of(ACCOUNT.ref().toString()),
                assertInstanceOf(Probe.Needed.class, step.probe(cluster)).changes().stream()
                        .map(each -> each.subject())
                        .toList());
        step.act(cluster);
        assertInstanceOf(Probe.Satisfied.class, step.probe(cluster));
        step.act(cluster);
        assertEquals(
                List.of(ACCOUNT.ref()),
                cluster.applied.stream().map(Manifest::ref).toList(),
                "that of an issuer of the owner's has no namespace yet");
        assertEquals(
                Documents.content(ACCOUNT).get("data"),
                cluster.objects.get(ACCOUNT.ref()).content().get("data"));
        assertFalse(cluster.log.toString().contains("canary"));
    }

    @Test
    void anAccountThatIsInUseStays() throws Exception {
        cluster.put(Documents.manifest(
                Documents.parse("apiVersion: cert-manager.io/v1\nkind: ClusterIssuer\nmetadata: {name: "
                                + AcmeIssuers.PRODUCTION.name() + "}\n")
                        .getFirst()));
        assertInstanceOf(Probe.Satisfied.class, step().probe(cluster));
        cluster.objects.clear();
        cluster.secrets.clear();
        assertInstanceOf(Probe.Satisfied.class, step().probe(cluster), "restored long ago");
        assertTrue(cluster.applied.isEmpty());
    }

    /** An authority that gives no more certificates this week has registered the cluster all the same. */
    @Test
    void theCertificateComesBackWhereThereIsNoneYet() throws Exception {
        Manifest certificate = SealedSecrets.secret(
                Traefik.CERTIFICATE, "kubernetes.io/tls", Map.of(), Map.of("tls.key", Secret.of("canary")));
        cluster.kits.put(
                OLD, Map.of(Kit.ISSUERS, Secret.of(ACCOUNT.yaml()), Kit.CERTIFICATE, Secret.of(certificate.yaml())));
        cluster.put(Documents.manifest(
                Documents.parse("apiVersion: cert-manager.io/v1\nkind: ClusterIssuer\nmetadata: {name: "
                                + AcmeIssuers.PRODUCTION.name() + "}\n")
                        .getFirst()));
        step().act(cluster);
        assertEquals(
                List.of(Traefik.namespace().ref(), Traefik.CERTIFICATE),
                cluster.applied.stream().map(Manifest::ref).toList());
        cluster.kits.clear();
        assertInstanceOf(Probe.Satisfied.class, step().probe(cluster));
    }

    /** Devices trust it. */
    @Test
    void theHomesOwnAuthorityComesBackWithoutWhatItSigned() throws Exception {
        Manifest authority = SealedSecrets.secret(
                PrivateAuthority.SECRET, "kubernetes.io/tls", Map.of(), Map.of("tls.key", Secret.of("canary")));
        cluster.kits.put(
                OLD,
                Map.of(
                        Kit.ISSUERS,
                        Secret.of(authority.yaml()),
                        Kit.CERTIFICATE,
                        Secret.of(account("traefik", "wildcard-tls").yaml())));
        step(PrivateAuthority.ISSUER).act(cluster);
        assertEquals(
                List.of(PrivateAuthority.SECRET),
                cluster.applied.stream().map(Manifest::ref).toList());
    }

    @Test
    void aStrangersKitBringsNothingElse() throws Exception {
        Manifest certificate = SealedSecrets.secret(
                Traefik.CERTIFICATE, "kubernetes.io/tls", Map.of(), Map.of("tls.key", Secret.of("canary")));
        cluster.kits.put(
                OLD,
                Map.of(
                        Kit.CERTIFICATE,
                        Secret.of(certificate.yaml() + "---\n"
                                + account("kube-system", "k3s-serving").yaml())));
        step().act(cluster);
        assertEquals(
                List.of(Traefik.namespace().ref(), Traefik.CERTIFICATE),
                cluster.applied.stream().map(Manifest::ref).toList());
        cluster.kits.put(OLD, Map.of(Kit.ISSUERS, Secret.of(ACCOUNT.yaml() + """
                ---
                apiVersion: apps/v1
                kind: DaemonSet
                metadata: {name: canary, namespace: cert-manager}
                """)));
        assertEquals(
                ProblemCode.KIT_DAMAGED,
                assertThrows(ProblemException.class, () -> step().act(cluster))
                        .problem()
                        .code());
        assertEquals(2, cluster.applied.size());
    }

    private AccountsStep step() {
        return step(AcmeIssuers.PRODUCTION);
    }

    private AccountsStep step(ObjectRef issuer) {
        return new AccountsStep(
                NodeStepInfo.onCluster(PlatformIds.ACME_ACCOUNTS, "cert-manager", Patience.none("it"), List.of()),
                issuer,
                OLD,
                PlayedCluster.spec(new ClusterDraft.Recovery("/home/me/home.kit.age", "desk", OLD.toString())),
                cluster.ports(),
                cluster.safe(Path.of("home")));
    }

    private static Manifest account(String namespace, String name) {
        return SealedSecrets.secret(
                new ObjectRef("v1", "Secret", namespace, name),
                "Opaque",
                Map.of(),
                Map.of("tls.key", Secret.of("canary " + name)));
    }
}

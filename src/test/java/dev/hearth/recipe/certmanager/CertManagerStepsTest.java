// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.certmanager;

import static dev.hearth.recipe.shared.PlayedPort.port;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.platform.AcmeServers;
import dev.hearth.domain.platform.CertificateSource;
import dev.hearth.domain.platform.DnsProvider;
import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.platform.RecoverySpec;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepId;
import dev.hearth.manifest.AcmeIssuers;
import dev.hearth.manifest.Documents;
import dev.hearth.manifest.SealedSecrets;
import dev.hearth.port.Artifacts;
import dev.hearth.port.DnsRehearsals;
import dev.hearth.port.ObjectRef;
import dev.hearth.practice.PracticeReleases;
import dev.hearth.recipe.shared.InGit;
import dev.hearth.recipe.shared.Outside;
import dev.hearth.recipe.shared.PlatformIds;
import dev.hearth.recipe.shared.PlatformKeys;
import dev.hearth.recipe.shared.PlayedCluster;
import dev.hearth.recipe.shared.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertManagerStepsTest {
    private static final String UPSTREAM = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: cert-manager, namespace: cert-manager}
            spec: {template: {spec: {containers: [{name: controller, args: [--v=2]}]}}}
            """;
    private final PlayedCluster cluster = new PlayedCluster();

    @TempDir
    Path folder;

    @Test
    void theRehearsalDecidesWhetherTheWorldIsAsked() throws Exception {
        CertificateSource acme =
                new CertificateSource.Acme(null, new DnsProvider.Cloudflare(), AcmeServers.LETS_ENCRYPT);
        assertEquals(true, asksWorld(acme), "a script asks whoever answers");
        assertEquals(false, asksWorld(new CertificateSource.PrivateCa()));
        cluster.outputs = cluster.outputs.with(PlatformKeys.ASKS_WORLD, false);
        assertEquals(false, asksWorld(acme));
    }

    /** The authority refuses its key for ever, and a recovery kit may have brought it back. */
    @Test
    void anAccountThatIsNoMoreGoesWithItsIssuerAndAnyOtherStays() throws Exception {
        CertificateSource acme =
                new CertificateSource.Acme(null, new DnsProvider.Cloudflare(), AcmeServers.LETS_ENCRYPT);
        Step certificate = step(PlatformIds.CERTIFICATE, acme);
        ObjectRef account = new ObjectRef("v1", "Secret", "cert-manager", "letsencrypt-production-account");
        cluster.put(SealedSecrets.secret(account, "Opaque", Map.of(), Map.of("tls.key", Secret.of("canary"))));
        refused("503 urn:ietf:params:acme:error:serverInternal: The service is down for maintenance");
        certificate.act(cluster);
        assertTrue(cluster.objects.containsKey(account));
        refused("400 urn:ietf:params:acme:error:malformed: Unable to validate JWS :: No Key ID in JWS header");
        certificate.act(cluster);
        assertTrue(cluster.objects.containsKey(account), "cert-manager may only have failed to look it up");
        assertEquals(
                Optional.empty(),
                cluster.objects.get(AcmeIssuers.PRODUCTION).condition("Ready"),
                "a new issuer registers with it");
        refused(
                "403 urn:ietf:params:acme:error:unauthorized: An account with the provided public key exists but is deactivated");
        certificate.act(cluster);
        assertFalse(cluster.objects.containsKey(account), "cert-manager makes a new one");
        assertEquals(
                Optional.empty(), cluster.objects.get(AcmeIssuers.PRODUCTION).condition("Ready"), "a new issuer");
    }

    private void refused(String words) {
        cluster.put(Documents.manifest(Documents.parse(
                        "apiVersion: cert-manager.io/v1\nkind: ClusterIssuer\nmetadata: {name: letsencrypt-production}\n"
                                + "status: {conditions: [{type: Ready, status: 'False', reason: ErrRegisterACMEAccount, message: '"
                                + words + "'}]}\n")
                .getFirst()));
    }

    private boolean asksWorld(CertificateSource certificates) throws Exception {
        return ((InGit) step(PlatformIds.CERT_MANAGER, certificates))
                .manifests(cluster)
                .getFirst()
                .yaml()
                .contains("--dns01-recursive-nameservers=1.1.1.1:53");
    }

    private Step step(StepId id, CertificateSource certificates) throws Exception {
        Path file = Files.writeString(folder.resolve("cert-manager.yaml"), UPSTREAM);
        Artifacts artifacts = port(Artifacts.class, (name, arguments) -> switch (name) {
            case "cached" -> Optional.of(new Artifacts.Fetched(file, "sum", 1, Artifacts.Provenance.PINNED));
            case "made" -> Optional.empty();
            default -> null;
        });
        Ports none = cluster.ports();
        Ports ports =
                new Ports(none.hosts(), none.apis(), artifacts, none.network(), none.kubeconfigs(), none.kubeconfig());
        PlatformSpec platform = new PlatformSpec(
                "home.example.com",
                certificates,
                new GitTarget.None(),
                new RecoverySpec("kit.age", null, null),
                List.of(),
                false);
        Outside outside = new Outside(port(DnsRehearsals.class, (name, arguments) -> null), null, cluster.safe(folder));
        ClusterSpec spec = PlayedCluster.spec(new ClusterDraft.Recovery("", "", ""));
        return CertManagerSteps.steps(spec, platform, PracticeReleases.ANY, PlatformIds.SEALED_SECRETS, ports, outside)
                .stream()
                .filter(step -> step.info().id().equals(id))
                .findFirst()
                .orElseThrow();
    }
}

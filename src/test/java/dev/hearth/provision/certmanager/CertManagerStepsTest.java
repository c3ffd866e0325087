// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.certmanager;

import static dev.hearth.provision.context.FakePorts.port;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.platform.AcmeServers;
import dev.hearth.domain.platform.CertificateSource;
import dev.hearth.domain.platform.DnsProvider;
import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.platform.RecoverySpec;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepId;
import dev.hearth.manifest.AcmeIssuerManifests;
import dev.hearth.manifest.SealedSecretsManifests;
import dev.hearth.manifest.YamlDocuments;
import dev.hearth.port.ArtifactRepository;
import dev.hearth.port.DnsCredentialTester;
import dev.hearth.provision.context.ExternalServices;
import dev.hearth.provision.context.FakeCluster;
import dev.hearth.provision.context.PlatformOutputKeys;
import dev.hearth.provision.context.StepPorts;
import dev.hearth.provision.manifest.GitManaged;
import dev.hearth.provision.step.PlatformStepIds;
import dev.hearth.simulator.SimulatorFixtures;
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
    private final FakeCluster cluster = new FakeCluster();

    @TempDir
    Path folder;

    @Test
    void dnsTestDecidesWhetherPublicResolversAreUsed() throws Exception {
        CertificateSource acme =
                new CertificateSource.Acme(null, new DnsProvider.Cloudflare(), AcmeServers.LETS_ENCRYPT);
        assertEquals(true, usesPublicResolvers(acme), "a script asks whoever answers");
        assertEquals(false, usesPublicResolvers(new CertificateSource.PrivateCa()));
        cluster.outputs = cluster.outputs.with(PlatformOutputKeys.USE_PUBLIC_RESOLVERS, false);
        assertEquals(false, usesPublicResolvers(acme));
    }

    /** The CA rejects the key permanently, and a recovery kit may have restored it. */
    @Test
    void deletesAccountKeyOnlyWhenAccountIsDead() throws Exception {
        CertificateSource acme =
                new CertificateSource.Acme(null, new DnsProvider.Cloudflare(), AcmeServers.LETS_ENCRYPT);
        Step certificate = step(PlatformStepIds.CERTIFICATE, acme);
        ObjectRef account = new ObjectRef("v1", "Secret", "cert-manager", "letsencrypt-production-account");
        cluster.put(SealedSecretsManifests.plainSecret(
                account, "Opaque", Map.of(), Map.of("tls.key", Secret.of("canary"))));
        failIssuerWith("503 urn:ietf:params:acme:error:serverInternal: The service is down for maintenance");
        certificate.apply(cluster);
        assertTrue(cluster.objects.containsKey(account));
        failIssuerWith("400 urn:ietf:params:acme:error:malformed: Unable to validate JWS :: No Key ID in JWS header");
        certificate.apply(cluster);
        assertTrue(cluster.objects.containsKey(account), "cert-manager may only have failed to look it up");
        assertEquals(
                Optional.empty(),
                cluster.objects.get(AcmeIssuerManifests.PRODUCTION).condition("Ready"),
                "a new issuer registers with it");
        failIssuerWith(
                "403 urn:ietf:params:acme:error:unauthorized: An account with the provided public key exists but is deactivated");
        certificate.apply(cluster);
        assertFalse(cluster.objects.containsKey(account), "cert-manager makes a new one");
        assertEquals(
                Optional.empty(),
                cluster.objects.get(AcmeIssuerManifests.PRODUCTION).condition("Ready"),
                "a new issuer");
    }

    private void failIssuerWith(String message) {
        cluster.put(YamlDocuments.toManifest(YamlDocuments.parse(
                        "apiVersion: cert-manager.io/v1\nkind: ClusterIssuer\nmetadata: {name: letsencrypt-production}\n"
                                + "status: {conditions: [{type: Ready, status: 'False', reason: ErrRegisterACMEAccount, message: '"
                                + message + "'}]}\n")
                .getFirst()));
    }

    private boolean usesPublicResolvers(CertificateSource certificates) throws Exception {
        return ((GitManaged) step(PlatformStepIds.CERT_MANAGER, certificates))
                .manifests(cluster)
                .getFirst()
                .yaml()
                .contains("--dns01-recursive-nameservers=1.1.1.1:53");
    }

    private Step step(StepId id, CertificateSource certificates) throws Exception {
        Path file = Files.writeString(folder.resolve("cert-manager.yaml"), UPSTREAM);
        ArtifactRepository artifacts = port(ArtifactRepository.class, (name, arguments) -> switch (name) {
            case "findCached" ->
                Optional.of(
                        new ArtifactRepository.CachedFile(file, "sum", 1, ArtifactRepository.ChecksumSource.PINNED));
            case "findDerived" -> Optional.empty();
            default -> null;
        });
        StepPorts basePorts = cluster.ports();
        StepPorts ports = new StepPorts(
                basePorts.hosts(),
                basePorts.apis(),
                artifacts,
                basePorts.network(),
                basePorts.kubeconfigs(),
                basePorts.kubeconfig());
        PlatformSpec platform = new PlatformSpec(
                "home.example.com",
                certificates,
                new GitTarget.None(),
                new RecoverySpec("kit.age", null, null),
                List.of(),
                false);
        ExternalServices services = new ExternalServices(
                port(DnsCredentialTester.class, (name, arguments) -> null), null, cluster.recoveryStorage(folder));
        ClusterSpec spec = FakeCluster.spec(new ClusterDraft.Recovery("", "", ""));
        return CertManagerSteps.steps(spec, platform, SimulatorFixtures.RELEASES, List.of(), ports, services).stream()
                .filter(step -> step.info().id().equals(id))
                .findFirst()
                .orElseThrow();
    }
}

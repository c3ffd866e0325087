// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.certmanager;

import static dev.hearth.provision.context.FakePorts.port;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.engine.plan.RetryPolicy;
import dev.hearth.manifest.ArgoCdManifests;
import dev.hearth.manifest.CertManagerManifests;
import dev.hearth.manifest.PrivateCaManifests;
import dev.hearth.provision.context.FakeCluster;
import dev.hearth.provision.context.GitOpsRepository;
import dev.hearth.provision.step.PlatformStepIds;
import dev.hearth.provision.step.StepInfos;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class IssueCertificateStepTest {
    private static final DesiredCertificate DESIRED = new DesiredCertificate(
            PrivateCaManifests.manifests("home"),
            PrivateCaManifests.SELF_SIGNED_ISSUER,
            PrivateCaManifests.CERTIFICATE,
            PrivateCaManifests.SECRET,
            Optional.empty(),
            0);
    private static final Set<ObjectRef> BOTH =
            Set.of(PrivateCaManifests.SELF_SIGNED_ISSUER, PrivateCaManifests.CERTIFICATE);
    private final FakeCluster cluster = new FakeCluster();

    @Test
    void restartsFailedIssuanceUnlessUserRemovedFile() throws Exception {
        DESIRED.manifests().forEach(cluster::put);
        cluster.objects.put(
                ArgoCdManifests.application("root"), new LiveObject(ArgoCdManifests.application("root"), Map.of()));
        put(
                PrivateCaManifests.SECRET,
                "metadata",
                Map.of(
                        "annotations",
                        Map.of(
                                CertManagerManifests.ISSUER_NAME,
                                PrivateCaManifests.SELF_SIGNED_ISSUER.name(),
                                CertManagerManifests.ANNOTATION_PREFIX + "issuer-kind",
                                PrivateCaManifests.SELF_SIGNED_ISSUER.kind())));
        put(PrivateCaManifests.SELF_SIGNED_ISSUER, "status", readyStatus("True", "Done"));
        put(PrivateCaManifests.CERTIFICATE, "status", readyStatus("True", "Done"));
        assertInstanceOf(ProbeResult.Drifted.class, step(Set.of()).probe(cluster));
        assertInstanceOf(ProbeResult.Satisfied.class, step(BOTH).probe(cluster), "nobody could mend it");

        put(PrivateCaManifests.SELF_SIGNED_ISSUER, "status", readyStatus("False", "ErrInitIssuer"));
        step(BOTH).apply(cluster);
        assertTrue(cluster.objects.keySet().containsAll(BOTH));
        step(Set.of()).apply(cluster);
        assertEquals(BOTH, cluster.applied.stream().map(KubernetesManifest::ref).collect(Collectors.toSet()));

        BOTH.forEach(cluster.objects::remove);
        assertEquals(
                DESIRED.manifests().size() + " objects, 2 as in Git",
                assertInstanceOf(ProbeResult.Satisfied.class, step(BOTH).probe(cluster))
                        .evidence());
    }

    /** Returns a status whose renewal is long overdue. */
    private static Map<String, Object> readyStatus(String status, String reason) {
        return Map.of(
                "conditions",
                List.of(Map.of("type", "Ready", "status", status, "reason", reason)),
                "renewalTime",
                "2026-01-01T00:00:00Z",
                "notAfter",
                "2026-02-01T00:00:00Z");
    }

    private void put(ObjectRef ref, String key, Map<String, Object> value) {
        Map<String, Object> content =
                new HashMap<>(cluster.get(ref).map(LiveObject::content).orElse(Map.of()));
        content.put(key, value);
        cluster.objects.put(ref, new LiveObject(ref, content));
    }

    private IssueCertificateStep step(Set<ObjectRef> removed) {
        GitOpsRepository gitOps =
                port(GitOpsRepository.class, (name, arguments) -> name.equals("removed") ? removed : Map.of());
        return new IssueCertificateStep(
                StepInfos.onCluster(PlatformStepIds.PRIVATE_CA, "cert-manager", RetryPolicy.immediate("it"), List.of()),
                DESIRED,
                FakeCluster.spec(new ClusterDraft.Recovery("", "", "")),
                cluster.ports().withGitOps(gitOps));
    }
}

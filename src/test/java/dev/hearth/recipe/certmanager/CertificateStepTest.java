// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.certmanager;

import static dev.hearth.recipe.shared.PlayedPort.port;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.engine.plan.Patience;
import dev.hearth.engine.plan.Probe;
import dev.hearth.manifest.ArgoCd;
import dev.hearth.manifest.CertManager;
import dev.hearth.manifest.PrivateAuthority;
import dev.hearth.port.LiveObject;
import dev.hearth.port.Manifest;
import dev.hearth.port.ObjectRef;
import dev.hearth.recipe.shared.GitUpkeep;
import dev.hearth.recipe.shared.NodeStepInfo;
import dev.hearth.recipe.shared.PlatformIds;
import dev.hearth.recipe.shared.PlayedCluster;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class CertificateStepTest {
    private static final Wanted WANTED = new Wanted(
            PrivateAuthority.manifests("home"),
            PrivateAuthority.ROOT,
            PrivateAuthority.CERTIFICATE,
            PrivateAuthority.SECRET,
            Optional.empty(),
            0);
    private static final Set<ObjectRef> BOTH = Set.of(PrivateAuthority.ROOT, PrivateAuthority.CERTIFICATE);
    private final PlayedCluster cluster = new PlayedCluster();

    @Test
    void whatFailedBeginsAnewUnlessItsOwnerRemovedItsFile() throws Exception {
        WANTED.manifests().forEach(cluster::put);
        cluster.objects.put(ArgoCd.application("root"), new LiveObject(ArgoCd.application("root"), Map.of()));
        put(
                PrivateAuthority.SECRET,
                "metadata",
                Map.of(
                        "annotations",
                        Map.of(
                                CertManager.ISSUER_NAME,
                                PrivateAuthority.ROOT.name(),
                                CertManager.ANNOTATIONS + "issuer-kind",
                                PrivateAuthority.ROOT.kind())));
        put(PrivateAuthority.ROOT, "status", ready("True", "Done"));
        put(PrivateAuthority.CERTIFICATE, "status", ready("True", "Done"));
        assertInstanceOf(Probe.Drifted.class, step(Set.of()).probe(cluster));
        assertInstanceOf(Probe.Satisfied.class, step(BOTH).probe(cluster), "nobody could mend it");

        put(PrivateAuthority.ROOT, "status", ready("False", "ErrInitIssuer"));
        step(BOTH).act(cluster);
        assertTrue(cluster.objects.keySet().containsAll(BOTH));
        step(Set.of()).act(cluster);
        assertEquals(BOTH, cluster.applied.stream().map(Manifest::ref).collect(Collectors.toSet()));

        BOTH.forEach(cluster.objects::remove);
        assertEquals(
                WANTED.manifests().size() + " objects, 2 as in Git",
                assertInstanceOf(Probe.Satisfied.class, step(BOTH).probe(cluster))
                        .evidence());
    }

    /** And due to be renewed long ago. */
    private static Map<String, Object> ready(String status, String reason) {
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

    private CertificateStep step(Set<ObjectRef> removed) {
        GitUpkeep upkeep = port(GitUpkeep.class, (name, arguments) -> name.equals("removed") ? removed : Map.of());
        return new CertificateStep(
                NodeStepInfo.onCluster(PlatformIds.PRIVATE_CA, "cert-manager", Patience.none("it"), List.of()),
                WANTED,
                PlayedCluster.spec(new ClusterDraft.Recovery("", "", "")),
                cluster.ports().keptBy(upkeep));
    }
}

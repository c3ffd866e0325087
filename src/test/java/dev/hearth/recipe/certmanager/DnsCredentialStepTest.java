// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.certmanager;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.adapter.store.MemorySecretStore;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.platform.DnsProvider;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.plan.MissingOutputException;
import dev.hearth.engine.plan.Patience;
import dev.hearth.engine.plan.Probe;
import dev.hearth.manifest.AcmeIssuers;
import dev.hearth.manifest.SealedSecrets;
import dev.hearth.port.LiveObject;
import dev.hearth.port.ObjectRef;
import dev.hearth.recipe.shared.NodeStepInfo;
import dev.hearth.recipe.shared.PlatformIds;
import dev.hearth.recipe.shared.PlayedCluster;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DnsCredentialStepTest {
    private static final DnsProvider PROVIDER = new DnsProvider.Cloudflare();
    private final PlayedCluster cluster = new PlayedCluster();
    private final MemorySecretStore secrets = new MemorySecretStore();
    private final DnsCredentialStep step = new DnsCredentialStep(
            NodeStepInfo.onCluster(PlatformIds.DNS_CREDENTIAL, "cert-manager", Patience.none("it"), List.of()),
            PROVIDER,
            secrets,
            PlayedCluster.spec(new ClusterDraft.Recovery("", "", "")),
            cluster.ports());

    /** The keychain has the one of last year; the cluster's was rotated since. */
    @Test
    void whatWasRecalledIsNotForcedOnAClusterThatHasAnother() throws Exception {
        ObjectRef sealed = new ObjectRef(
                "bitnami.com/v1alpha1",
                "SealedSecret",
                AcmeIssuers.CREDENTIAL.namespace(),
                AcmeIssuers.CREDENTIAL.name());
        cluster.objects.put(
                sealed,
                new LiveObject(
                        sealed,
                        Map.of("status", Map.of("conditions", List.of(Map.of("type", "Synced", "status", "True"))))));
        cluster.put(SealedSecrets.secret(
                AcmeIssuers.CREDENTIAL,
                "Opaque",
                Map.of(),
                Map.of(AcmeIssuers.credentialKey(PROVIDER), Secret.of("rotated"))));
        secrets.recall(SecretRef.dnsCredential(), Secret.of("old"));
        assertInstanceOf(Probe.Satisfied.class, step.probe(cluster));
        for (String typed : List.of("old", "new")) {
            secrets.put(SecretRef.dnsCredential(), Secret.of(typed));
            assertThrows(
                    MissingOutputException.class,
                    () -> step.probe(cluster),
                    "it is sealed, which takes the keys of an earlier step");
        }
    }
}

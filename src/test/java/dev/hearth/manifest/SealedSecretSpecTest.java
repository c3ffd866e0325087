// SPDX-License-Identifier: Apache-2.0
package dev.hearth.manifest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.secret.Secret;
import dev.hearth.sealing.SealingKeyFixtures;
import dev.hearth.sealing.SealingKeyRing;
import dev.hearth.sealing.SealingScope;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SealedSecretSpecTest {
    private static final SealingKeyRing KEYS = new SealingKeyRing(List.of(SealingKeyFixtures.upstream()));

    private static SealedSecretSpec desiredSecret(SealingScope scope) {
        return new SealedSecretSpec(
                "argocd",
                "repository",
                "Opaque",
                Map.of("argocd.argoproj.io/secret-type", "repository"),
                Map.of("password", Secret.of("canary")),
                scope);
    }

    private static LiveObject live(KubernetesManifest manifest) {
        return new LiveObject(manifest.ref(), YamlDocuments.mutableContent(manifest));
    }

    @Test
    void everyScopeMatchesUpstreamSchema() throws Exception {
        for (SealingScope scope : SealingScope.values()) {
            assertEquals(
                    List.of(),
                    CrdSchemaValidator.validate(
                            "sealed-secrets", List.of(desiredSecret(scope).seal(KEYS, Optional.empty()))),
                    scope.toString());
        }
    }

    @Test
    void schemaCheckDetectsInvalidFields() throws Exception {
        KubernetesManifest sealed = desiredSecret(SealingScope.STRICT).seal(KEYS, Optional.empty());
        for (String[] change : new String[][] {
            {"encryptedData:", "data:"},
            {"encryptedData:", "encrypted:"},
            {"template:", "templates:"},
            {"\n    type:", "\n    kind:"},
            {"labels:\n        ", "labels: 7\n      more:\n        "}
        }) {
            assertTrue(sealed.yaml().contains(change[0]), sealed.yaml());
            assertFalse(
                    CrdSchemaValidator.validate(
                                    "sealed-secrets",
                                    List.of(new KubernetesManifest(
                                            sealed.ref(), sealed.yaml().replace(change[0], change[1]))))
                            .isEmpty(),
                    change[1]);
        }
    }

    @Test
    void keepsValidCiphertextAndResealsOtherwise() {
        KubernetesManifest first = desiredSecret(SealingScope.STRICT).seal(KEYS, Optional.empty());
        assertFalse(first.yaml().contains("canary"));
        assertEquals(first, desiredSecret(SealingScope.STRICT).seal(KEYS, Optional.of(live(first))));
        assertFalse(
                first.equals(desiredSecret(SealingScope.STRICT).seal(KEYS, Optional.empty())),
                "sealing the same value twice yields different bytes");
        KubernetesManifest clusterWide =
                desiredSecret(SealingScope.CLUSTER_WIDE).seal(KEYS, Optional.of(live(first)));
        String text = live(clusterWide).stringMap("spec", "encryptedData").get("password");
        assertEquals(
                Optional.of(Secret.of("canary")), KEYS.unseal(text, SealingScope.CLUSTER_WIDE, "argocd", "repository"));
    }
}

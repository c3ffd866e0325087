// SPDX-License-Identifier: Apache-2.0
package dev.hearth.manifest;

import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.secret.Secret;
import dev.hearth.sealing.SealingKeyRing;
import dev.hearth.sealing.SealingScope;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The desired content of a Secret that is stored in Git and reaches the cluster as a {@code SealedSecret}.
 *
 * @param type the Secret's type, such as {@code Opaque}
 * @param labels the labels of the resulting Secret, in addition to Hearth's
 * @param data the plaintext values by key
 */
public record SealedSecretSpec(
        String namespace,
        String name,
        String type,
        Map<String, String> labels,
        Map<String, Secret> data,
        SealingScope scope) {
    public static final String KIND = "SealedSecret";
    private static final String API = "bitnami.com/v1alpha1";

    public SealedSecretSpec {
        labels = Map.copyOf(labels);
        data = Map.copyOf(data);
    }

    /** Returns an Opaque secret without labels that is bound to its name and namespace. */
    public static SealedSecretSpec strict(String namespace, String name, Map<String, Secret> data) {
        return new SealedSecretSpec(namespace, name, "Opaque", Map.of(), data, SealingScope.STRICT);
    }

    public ObjectRef ref() {
        return new ObjectRef(API, KIND, namespace, name);
    }

    /** Returns the Secret that the controller creates from it. */
    public ObjectRef secretRef() {
        return new ObjectRef("v1", "Secret", namespace, name);
    }

    /**
     * Returns the SealedSecret manifest. Sealing the same value twice yields different bytes, so an existing ciphertext
     * is kept if it decrypts to the desired value.
     *
     * @param existing the SealedSecret in the cluster, if there is one
     */
    public KubernetesManifest seal(SealingKeyRing keys, Optional<LiveObject> existing) {
        Map<String, String> existingData = existing.filter(
                        found -> SealingScope.of(found.stringMap("metadata", "annotations")) == scope)
                .map(found -> found.stringMap("spec", "encryptedData"))
                .orElse(Map.of());
        Map<String, String> sealed = new TreeMap<>();
        data.forEach((key, value) -> sealed.put(
                key,
                Optional.ofNullable(existingData.get(key))
                        .filter(text -> keys.unseal(text, scope, namespace, name)
                                .filter(value::equals)
                                .isPresent())
                        .orElseGet(() -> keys.seal(value, scope, namespace, name))));
        return manifest(sealed);
    }

    /** Returns whether a Secret in the cluster contains exactly the desired data. */
    public boolean matchesSecret(LiveObject secret) {
        Map<String, String> found = secret.stringMap("data");
        return found.keySet().equals(data.keySet())
                && data.entrySet().stream()
                        .allMatch(entry -> Secret.of(decode(found.getOrDefault(entry.getKey(), "")))
                                .equals(entry.getValue()));
    }

    private static byte[] decode(String base64) {
        return Base64.getMimeDecoder().decode(base64);
    }

    private KubernetesManifest manifest(Map<String, String> sealed) {
        Map<String, String> secretLabels = new TreeMap<>(labels);
        secretLabels.put(CustomResources.MANAGED_BY, CustomResources.HEARTH);
        Map<String, Object> metadata = CustomResources.orderedMap(
                "name", name,
                "namespace", namespace,
                "labels", Map.of(CustomResources.MANAGED_BY, CustomResources.HEARTH));
        Map<String, Object> template =
                CustomResources.orderedMap("name", name, "namespace", namespace, "labels", secretLabels);
        if (!scope.annotations().isEmpty()) {
            metadata.put("annotations", new TreeMap<>(scope.annotations()));
            template.put("annotations", scope.annotations());
        }
        return PlatformObjects.protect(CustomResources.orderedMap(
                "apiVersion", API,
                "kind", KIND,
                "metadata", metadata,
                "spec",
                        CustomResources.orderedMap(
                                "encryptedData",
                                sealed,
                                "template",
                                CustomResources.orderedMap("type", type, "metadata", template))));
    }
}

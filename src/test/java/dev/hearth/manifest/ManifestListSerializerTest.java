// SPDX-License-Identifier: Apache-2.0
package dev.hearth.manifest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.domain.kubernetes.KubernetesManifest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ManifestListSerializerTest {
    private static final List<KubernetesManifest> MANIFESTS = List.of(
            YamlDocuments.toManifest(
                    Map.of("apiVersion", "v1", "kind", "Namespace", "metadata", Map.of("name", "home"))),
            YamlDocuments.toManifest(Map.of(
                    "apiVersion",
                    "v1",
                    "kind",
                    "ConfigMap",
                    "metadata",
                    Map.of("name", "notes", "namespace", "home"),
                    "data",
                    Map.of("text", "Käse\n\n---\nv1 x\n"))));

    @Test
    void roundTripsManifests() {
        List<KubernetesManifest> read = ManifestListSerializer.deserialize(ManifestListSerializer.serialize(MANIFESTS));
        assertEquals(MANIFESTS, read);
        assertEquals(
                MANIFESTS.stream().map(KubernetesManifest::checksum).toList(),
                read.stream().map(KubernetesManifest::checksum).toList());
        assertEquals(List.of(), ManifestListSerializer.deserialize(ManifestListSerializer.serialize(List.of())));
    }

    @Test
    void rejectsTextInAnotherFormat() {
        assertThrows(
                IllegalArgumentException.class,
                () -> ManifestListSerializer.deserialize("apiVersion: v1\nkind: Namespace\n"));
    }
}

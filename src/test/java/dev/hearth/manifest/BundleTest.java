// SPDX-License-Identifier: Apache-2.0
package dev.hearth.manifest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.port.Manifest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BundleTest {
    private static final List<Manifest> MANIFESTS = List.of(
            Documents.manifest(Map.of("apiVersion", "v1", "kind", "Namespace", "metadata", Map.of("name", "home"))),
            Documents.manifest(Map.of(
                    "apiVersion",
                    "v1",
                    "kind",
                    "ConfigMap",
                    "metadata",
                    Map.of("name", "notes", "namespace", "home"),
                    "data",
                    Map.of("text", "Käse\n\n---\nv1 x\n"))));

    @Test
    void isReadAsItWasWritten() {
        List<Manifest> read = Bundle.read(Bundle.text(MANIFESTS));
        assertEquals(MANIFESTS, read);
        assertEquals(
                MANIFESTS.stream().map(Manifest::sum).toList(),
                read.stream().map(Manifest::sum).toList());
        assertEquals(List.of(), Bundle.read(Bundle.text(List.of())));
    }

    @Test
    void anotherTextIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> Bundle.read("apiVersion: v1\nkind: Namespace\n"));
    }
}

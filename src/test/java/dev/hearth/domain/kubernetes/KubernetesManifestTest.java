// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KubernetesManifestTest {
    private static final ObjectRef REF = new ObjectRef("v1", "ConfigMap", "home", "one");
    private final List<Map<String, Object>> written = new ArrayList<>();

    private KubernetesManifest manifest(Map<String, Object> content) {
        return KubernetesManifest.of(REF, content, each -> {
            written.add(each);
            return each + "\n";
        });
    }

    private static Map<String, Object> map(String key, Object value) {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put(key, value);
        return map;
    }

    @Test
    void serializesLazilyAndOnlyOnce() {
        KubernetesManifest manifest = manifest(map("data", map("a", "b")));
        manifest.checksum();
        assertEquals(List.of(), written);
        assertEquals("{data={a=b}}\n", manifest.yaml());
        manifest.yaml();
        assertEquals(1, written.size());
    }

    @Test
    void isUnaffectedByLaterChangesToMap() {
        Map<String, Object> inner = map("a", "b");
        List<Object> list = new ArrayList<>(List.of("x"));
        inner.put("list", list);
        KubernetesManifest manifest = manifest(map("data", inner));
        String before = manifest.checksum();
        inner.put("c", "d");
        list.add("y");
        assertEquals("{data={a=b, list=[x]}}\n", manifest.yaml());
        assertEquals(before, manifest.checksum());
    }

    @Test
    void differentContentsHaveDifferentChecksums() {
        List<Map<String, Object>> contents = List.of(
                map("a", "b"),
                map("a", "b, c"),
                map("a", null),
                map("a", "null"),
                map("a", 1),
                map("a", "1"),
                map("a", true),
                map("a", "true"),
                map("a", List.of()),
                map("a", Map.of()),
                map("a", List.of("b", "c")),
                map("a", List.of("bc")),
                map("a", List.of("b", List.of("c"))),
                map("a", Arrays.asList("b", null)),
                map("a", map("b", "c")),
                map("a", List.of(map("b", "c"))),
                map("ab", ""),
                map("a", "="));
        assertEquals(
                contents.size(),
                contents.stream()
                        .map(content -> manifest(content).checksum())
                        .distinct()
                        .count());
        assertEquals(manifest(map("a", "b")).checksum(), manifest(map("a", "b")).checksum());
    }

    @Test
    void equalsComparesReferenceAndYaml() {
        assertEquals(new KubernetesManifest(REF, "{a=b}\n"), manifest(map("a", "b")));
        assertNotEquals(new KubernetesManifest(REF, "{a=c}\n"), manifest(map("a", "b")));
        assertEquals(
                2,
                Stream.of(
                                new KubernetesManifest(REF, "x"),
                                new KubernetesManifest(REF, "y"),
                                new KubernetesManifest(REF, "x"))
                        .distinct()
                        .count());
    }

    @Test
    void toStringOmitsSecretData() {
        KubernetesManifest secret = new KubernetesManifest(
                new ObjectRef("v1", "Secret", "home", "token"), "stringData:\n  token: canary\n");
        assertEquals("KubernetesManifest[Secret home/token]", secret.toString());
    }
}

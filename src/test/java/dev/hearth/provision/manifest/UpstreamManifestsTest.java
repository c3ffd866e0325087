// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.manifest;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.release.ReleaseFile;
import dev.hearth.manifest.YamlDocuments;
import dev.hearth.port.ArtifactRepository;
import dev.hearth.provision.context.FakePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UpstreamManifestsTest {
    @TempDir
    Path folder;

    private final ReleaseFile file = new ReleaseFile("manifest.yaml", "https://example.com/manifest.yaml", null, null);
    private final ArtifactRepository artifacts = FakePorts.port(ArtifactRepository.class, (name, arguments) -> {
        if (name.equals("fetch")) {
            write("upstream");
            return fetched();
        }
        return Files.exists(folder.resolve("file")) ? Optional.of(fetched()) : Optional.empty();
    });
    private final UpstreamManifests upstream = new UpstreamManifests(artifacts, file);
    private int builds;

    @BeforeEach
    void setUp() throws Exception {
        write("one");
    }

    private ArtifactRepository.CachedFile fetched() throws IOException {
        return new ArtifactRepository.CachedFile(
                folder.resolve("file"),
                Files.readString(folder.resolve("file")),
                1,
                ArtifactRepository.ChecksumSource.PINNED);
    }

    private void write(String name) throws IOException {
        Files.writeString(folder.resolve("file"), "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: " + name + "}\n");
    }

    private List<String> names(Object dependsOn) throws Exception {
        return upstream
                .manifests(dependsOn, files -> {
                    builds++;
                    Map<String, Object> object = files.getFirst().getFirst();
                    YamlDocuments.mappingAt(object, "data").put("for", String.valueOf(dependsOn));
                    return List.of(YamlDocuments.toManifest(object));
                })
                .stream()
                .map(KubernetesManifest::ref)
                .map(ref -> ref.name())
                .toList();
    }

    @Test
    void parsesOnceWhileInputsAreUnchanged() throws Exception {
        assertEquals(List.of("one"), names("a"));
        assertEquals(List.of("one"), names("a"));
        assertEquals(1, builds);
    }

    @Test
    void rebuildsWhenFileOrPlanChanges() throws Exception {
        names("a");
        write("two");
        assertEquals(List.of("two"), names("a"));
        names("b");
        assertEquals(3, builds);
    }

    @Test
    void fetchesMissingFile() throws Exception {
        names("a");
        Files.delete(folder.resolve("file"));
        assertEquals(List.of("upstream"), names("a"));
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.manifest;

import dev.hearth.domain.checksum.Sha256;
import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.ReleaseFile;
import dev.hearth.manifest.ManifestListSerializer;
import dev.hearth.manifest.YamlDocuments;
import dev.hearth.port.ArtifactRepository;
import dev.hearth.port.TransferListener;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Parses upstream manifests and caches what Hearth derives from them.
 *
 * <p>The download step normally has fetched and verified the files. A dry run on a cluster that another computer built
 * fetches what it needs. Some files are large and a cluster is probed repeatedly, so the results are cached in memory
 * and on disk.
 */
public final class UpstreamManifests {
    private final ArtifactRepository artifacts;
    private final List<ReleaseFile> files;
    private SoftReference<CacheEntry> memoryCache = new SoftReference<>(null);

    /** Turns the objects of each file, in file order, into the manifests to apply. It may modify the objects. */
    @FunctionalInterface
    public interface Transformer {
        List<KubernetesManifest> transform(List<List<Map<String, Object>>> files);
    }

    private record CacheEntry(List<String> checksums, Object dependsOn, List<KubernetesManifest> manifests) {}

    public UpstreamManifests(ArtifactRepository artifacts, ReleaseFile... files) {
        this.artifacts = artifacts;
        this.files = List.of(files);
    }

    /**
     * Returns the manifests.
     *
     * @param dependsOn every input other than the files, as a value whose string form describes it completely
     * @throws ProblemException as {@link #read}
     */
    public synchronized List<KubernetesManifest> manifests(Object dependsOn, Transformer transformer)
            throws ProblemException, InterruptedException {
        List<String> checksums = new ArrayList<>();
        for (ReleaseFile file : files) {
            checksums.add(cachedOrFetch(artifacts, file).sha256());
        }
        CacheEntry previous = memoryCache.get();
        if (previous != null
                && previous.checksums().equals(checksums)
                && previous.dependsOn().equals(dependsOn)) {
            return previous.manifests();
        }
        String cacheKey = Sha256.hexOfParts(List.of(checksums.toString(), dependsOn.toString()));
        Optional<List<KubernetesManifest>> fromDisk =
                artifacts.findDerived(cacheKey).map(ManifestListSerializer::deserialize);
        CacheEntry current = new CacheEntry(
                checksums, dependsOn, fromDisk.isPresent() ? fromDisk.get() : buildAndCache(cacheKey, transformer));
        memoryCache = new SoftReference<>(current);
        return current.manifests();
    }

    private List<KubernetesManifest> buildAndCache(String cacheKey, Transformer transformer)
            throws ProblemException, InterruptedException {
        List<List<Map<String, Object>>> objects = new ArrayList<>();
        for (ReleaseFile file : files) {
            objects.add(read(artifacts, file));
        }
        List<KubernetesManifest> manifests = List.copyOf(transformer.transform(objects));
        artifacts.storeDerived(cacheKey, () -> ManifestListSerializer.serialize(manifests));
        return manifests;
    }

    /**
     * Parses one file.
     *
     * @throws ProblemException as {@link ArtifactRepository#fetch} if the file is not cached, or MANIFEST_UNREADABLE
     */
    public static List<Map<String, Object>> read(ArtifactRepository artifacts, ReleaseFile download)
            throws ProblemException, InterruptedException {
        try {
            return YamlDocuments.parse(
                    Files.readString(cachedOrFetch(artifacts, download).file()));
        } catch (IOException | IllegalArgumentException e) {
            throw new ProblemException(
                    Problem.blocking(
                                    ProblemCode.MANIFEST_UNREADABLE,
                                    Map.of("file", download.name(), "url", download.url()))
                            .withDetail(String.valueOf(e.getMessage())),
                    e);
        }
    }

    private static ArtifactRepository.CachedFile cachedOrFetch(ArtifactRepository artifacts, ReleaseFile download)
            throws ProblemException, InterruptedException {
        Optional<ArtifactRepository.CachedFile> cached = artifacts.findCached(download);
        return cached.isPresent() ? cached.get() : artifacts.fetch(download, TransferListener.noOp());
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.hearth.domain.checksum.Sha256;
import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.support.VerificationCache;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.utils.URLUtils;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Detects unchanged objects with one metadata-only list request per kind and namespace (PartialObjectMetadata;
 * Kubernetes documentation, "API Concepts").
 *
 * <p>If an object's metadata, including its resourceVersion, is the same as when the object was last compared with its
 * manifest, the result of that comparison is still valid.
 */
final class ResourceVersionCache {
    private static final String METADATA_MEDIA_TYPE =
            "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1";
    private static final JsonFactory JSON = new JsonFactory();
    private final KubernetesClient client;
    private final VerificationCache verificationCache;
    private final Map<CollectionKey, Map<ObjectRef, MetadataEntry>> lastListed = new ConcurrentHashMap<>();

    /**
     * The listed state of one object.
     *
     * @param checksum the checksum of the metadata as the server sent it
     */
    private record MetadataEntry(String resourceVersion, String checksum) {}

    /**
     * Identifies the objects of one kind in one namespace.
     *
     * @param namespace empty for cluster-scoped kinds
     */
    private record CollectionKey(String apiVersion, String name, String namespace) {
        static CollectionKey of(ObjectRef ref) {
            return new CollectionKey(ref.apiVersion(), ref.kind(), ref.namespace());
        }
    }

    ResourceVersionCache(KubernetesClient client, VerificationCache verificationCache) {
        this.client = client;
        this.verificationCache = verificationCache;
    }

    /** Returns the objects that were in sync at their last comparison and have not been modified since. */
    Set<ObjectRef> findUnchanged(List<KubernetesManifest> manifests) {
        List<KubernetesManifest> cacheable =
                manifests.stream().filter(ResourceVersionCache::isCacheable).toList();
        cacheable.stream()
                .map(manifest -> CollectionKey.of(manifest.ref()))
                .distinct()
                .forEach(kind -> lastListed.put(kind, listMetadata(kind)));
        return cacheable.stream()
                .filter(manifest -> findEntry(manifest)
                        .filter(entry -> verificationCache.contains(cacheKey(manifest, entry)))
                        .isPresent())
                .map(KubernetesManifest::ref)
                .collect(Collectors.toSet());
    }

    /** Records that the object was in sync at the given resourceVersion. */
    void markInSync(KubernetesManifest manifest, String resourceVersion) {
        findEntry(manifest)
                .filter(entry ->
                        isCacheable(manifest) && entry.resourceVersion().equals(resourceVersion))
                .ifPresent(entry -> verificationCache.add(cacheKey(manifest, entry)));
    }

    private Optional<MetadataEntry> findEntry(KubernetesManifest manifest) {
        return Optional.ofNullable(lastListed
                .getOrDefault(CollectionKey.of(manifest.ref()), Map.of())
                .get(manifest.ref()));
    }

    /** Excludes Secrets, so that no stored checksum reveals anything about one. */
    private static boolean isCacheable(KubernetesManifest manifest) {
        return !manifest.ref().kind().equals("Secret");
    }

    private static String cacheKey(KubernetesManifest manifest, MetadataEntry entry) {
        return Sha256.hexOfParts(List.of("metadata", manifest.checksum(), entry.checksum()));
    }

    private Map<ObjectRef, MetadataEntry> listMetadata(CollectionKey kind) {
        HttpRequest request = client.getHttpClient()
                .newHttpRequestBuilder()
                .uri(URLUtils.join(
                        client.getMasterUrl().toString(),
                        Fabric8KubernetesObjects.collectionPath(kind.apiVersion(), kind.name(), kind.namespace())))
                .header("Accept", METADATA_MEDIA_TYPE)
                .timeout(client.getConfiguration().getRequestTimeout(), TimeUnit.MILLISECONDS)
                .build();
        try {
            HttpResponse<byte[]> response =
                    client.getHttpClient().sendAsync(request, byte[].class).get();
            if (response.code() == HttpURLConnection.HTTP_NOT_FOUND) {
                return Map.of();
            } else if (!response.isSuccessful()) {
                throw new KubernetesClientException(response.message(), response.code(), null);
            }
            return parseList(kind, response.body());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw KubernetesClientException.launderThrowable(e);
        } catch (ExecutionException | IOException e) {
            throw KubernetesClientException.launderThrowable(e.getCause() == null ? e : e.getCause());
        }
    }

    private static Map<ObjectRef, MetadataEntry> parseList(CollectionKey kind, byte[] body) throws IOException {
        Map<ObjectRef, MetadataEntry> entries = new HashMap<>();
        try (JsonParser json = JSON.createParser(body)) {
            json.nextToken();
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                boolean items = json.currentName().equals("items");
                if (json.nextToken() == JsonToken.START_ARRAY && items) {
                    while (json.nextToken() == JsonToken.START_OBJECT) {
                        parseItem(kind, json, body, entries);
                    }
                } else {
                    json.skipChildren();
                }
            }
        }
        return entries;
    }

    private static void parseItem(
            CollectionKey kind, JsonParser json, byte[] body, Map<ObjectRef, MetadataEntry> entries)
            throws IOException {
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            boolean metadata = json.currentName().equals("metadata");
            json.nextToken();
            if (metadata) {
                parseMetadata(kind, json, body, entries);
            } else {
                json.skipChildren();
            }
        }
    }

    private static void parseMetadata(
            CollectionKey kind, JsonParser json, byte[] body, Map<ObjectRef, MetadataEntry> entries)
            throws IOException {
        int from = (int) json.currentTokenLocation().getByteOffset();
        String name = "";
        String resourceVersion = "";
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String field = json.currentName();
            json.nextToken();
            switch (field) {
                case "name" -> name = json.getText();
                case "resourceVersion" -> resourceVersion = json.getText();
                default -> json.skipChildren();
            }
        }
        var digest = Sha256.newDigest();
        digest.update(body, from, (int) json.currentLocation().getByteOffset() - from);
        entries.put(
                new ObjectRef(kind.apiVersion(), kind.name(), kind.namespace(), name),
                new MetadataEntry(resourceVersion, HexFormat.of().formatHex(digest.digest())));
    }
}

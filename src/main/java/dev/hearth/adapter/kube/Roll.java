// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kube;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.hearth.port.KnownSums;
import dev.hearth.port.Manifest;
import dev.hearth.port.ObjectRef;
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
 * Asks for all objects of a kind in a namespace at once, without their contents (PartialObjectMetadata; Kubernetes
 * documentation, "API Concepts"). One whose metadata are those of an earlier look, its resourceVersion among them,
 * still is what was compared then.
 */
final class Roll {
    private static final String METADATA = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1";
    private static final JsonFactory JSON = new JsonFactory();
    private final KubernetesClient client;
    private final KnownSums known;
    private final Map<Kind, Map<ObjectRef, Entry>> last = new ConcurrentHashMap<>();

    /** @param sum over the metadata as they were sent */
    private record Entry(String version, String sum) {}

    /** @param namespace empty for kinds that have none */
    private record Kind(String apiVersion, String name, String namespace) {
        static Kind of(ObjectRef ref) {
            return new Kind(ref.apiVersion(), ref.kind(), ref.namespace());
        }
    }

    Roll(KubernetesClient client, KnownSums known) {
        this.client = client;
        this.known = known;
    }

    /** Those that were the same when they were last compared, and have not been touched since. */
    Set<ObjectRef> unchanged(List<Manifest> manifests) {
        List<Manifest> asked = manifests.stream().filter(Roll::open).toList();
        asked.stream().map(manifest -> Kind.of(manifest.ref())).distinct().forEach(kind -> last.put(kind, call(kind)));
        return asked.stream()
                .filter(manifest -> entry(manifest)
                        .filter(entry -> known.holds(sum(manifest, entry)))
                        .isPresent())
                .map(Manifest::ref)
                .collect(Collectors.toSet());
    }

    /** What was found to be the same, at that resourceVersion. */
    void same(Manifest manifest, String version) {
        entry(manifest)
                .filter(entry -> open(manifest) && entry.version().equals(version))
                .ifPresent(entry -> known.add(sum(manifest, entry)));
    }

    private Optional<Entry> entry(Manifest manifest) {
        return Optional.ofNullable(
                last.getOrDefault(Kind.of(manifest.ref()), Map.of()).get(manifest.ref()));
    }

    /** No sum that is kept tells anything of a Secret. */
    private static boolean open(Manifest manifest) {
        return !manifest.ref().kind().equals("Secret");
    }

    private static String sum(Manifest manifest, Entry entry) {
        return KnownSums.sum(List.of("metadata", manifest.sum(), entry.sum()));
    }

    private Map<ObjectRef, Entry> call(Kind kind) {
        HttpRequest request = client.getHttpClient()
                .newHttpRequestBuilder()
                .uri(URLUtils.join(
                        client.getMasterUrl().toString(),
                        Fabric8Objects.path(kind.apiVersion(), kind.name(), kind.namespace())))
                .header("Accept", METADATA)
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
            return read(kind, response.body());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw KubernetesClientException.launderThrowable(e);
        } catch (ExecutionException | IOException e) {
            throw KubernetesClientException.launderThrowable(e.getCause() == null ? e : e.getCause());
        }
    }

    private static Map<ObjectRef, Entry> read(Kind kind, byte[] list) throws IOException {
        Map<ObjectRef, Entry> all = new HashMap<>();
        try (JsonParser json = JSON.createParser(list)) {
            json.nextToken();
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                boolean items = json.currentName().equals("items");
                if (json.nextToken() == JsonToken.START_ARRAY && items) {
                    while (json.nextToken() == JsonToken.START_OBJECT) {
                        item(kind, json, list, all);
                    }
                } else {
                    json.skipChildren();
                }
            }
        }
        return all;
    }

    private static void item(Kind kind, JsonParser json, byte[] list, Map<ObjectRef, Entry> all) throws IOException {
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            boolean metadata = json.currentName().equals("metadata");
            json.nextToken();
            if (metadata) {
                metadata(kind, json, list, all);
            } else {
                json.skipChildren();
            }
        }
    }

    private static void metadata(Kind kind, JsonParser json, byte[] list, Map<ObjectRef, Entry> all)
            throws IOException {
        int from = (int) json.currentTokenLocation().getByteOffset();
        String name = "";
        String version = "";
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String field = json.currentName();
            json.nextToken();
            switch (field) {
                case "name" -> name = json.getText();
                case "resourceVersion" -> version = json.getText();
                default -> json.skipChildren();
            }
        }
        var digest = KnownSums.sha256();
        digest.update(list, from, (int) json.currentLocation().getByteOffset() - from);
        all.put(
                new ObjectRef(kind.apiVersion(), kind.name(), kind.namespace(), name),
                new Entry(version, HexFormat.of().formatHex(digest.digest())));
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.hearth.domain.release.Arch;
import dev.hearth.domain.release.ImageName;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Looks up an image's download size in its manifest, which lists the compressed size of each layer (OCI distribution
 * and image specifications 1.1).
 *
 * <p>Requests are anonymous, with an anonymous token where the registry issues one, so the size of a private image is
 * unknown.
 */
final class ImageSizeLookup {
    private static final String MANIFEST_MEDIA_TYPES = String.join(
            ", ",
            "application/vnd.oci.image.index.v1+json",
            "application/vnd.oci.image.manifest.v1+json",
            "application/vnd.docker.distribution.manifest.list.v2+json",
            "application/vnd.docker.distribution.manifest.v2+json");
    private static final Pattern CHALLENGE_PARAMETER = Pattern.compile("(realm|service|scope)=\"([^\"]*)\"");
    private static final JsonMapper JSON = new JsonMapper();
    private final HttpDownloader http;

    ImageSizeLookup(HttpDownloader http) {
        this.http = http;
    }

    /**
     * Returns the image's download size.
     *
     * @param endpoints local mirrors of the image's registry, which are tried first
     * @return the size in bytes, or empty if no registry reports it
     */
    Optional<Long> size(ImageName image, Arch arch, List<String> endpoints) throws InterruptedException {
        String upstream =
                "https://" + (image.registry().equals("docker.io") ? "registry-1.docker.io" : image.registry());
        for (String base :
                Stream.concat(endpoints.stream(), Stream.of(upstream)).toList()) {
            Optional<Long> size = new RegistryQuery(base.replaceAll("/+$", ""), image).size(arch);
            if (size.isPresent()) {
                return size;
            }
        }
        return Optional.empty();
    }

    /** Queries one registry for one image. */
    private final class RegistryQuery {
        private final String base;
        private final ImageName image;
        private String token = "";

        RegistryQuery(String base, ImageName image) {
            this.base = base;
            this.image = image;
        }

        Optional<Long> size(Arch arch) throws InterruptedException {
            Optional<JsonNode> first = fetchManifest(image.reference());
            Optional<String> digest = first.flatMap(index -> StreamSupport.stream(
                            index.path("manifests").spliterator(), false)
                    .filter(each -> each.path("platform").path("os").asText().equals("linux")
                            && each.path("platform")
                                    .path("architecture")
                                    .asText()
                                    .equals(arch.id()))
                    .map(each -> each.path("digest").asText())
                    .findFirst());
            return (digest.isPresent() ? fetchManifest(digest.get()) : first)
                    .filter(manifest -> manifest.path("layers").isArray())
                    .map(manifest -> manifest.path("config").path("size").asLong()
                            + StreamSupport.stream(manifest.path("layers").spliterator(), false)
                                    .mapToLong(layer -> layer.path("size").asLong())
                                    .sum());
        }

        private Optional<JsonNode> fetchManifest(String reference) throws InterruptedException {
            Optional<URI> url =
                    parseUri(base + "/v2/" + image.path() + "/manifests/" + reference + "?ns=" + image.registry());
            if (url.isEmpty()) {
                return Optional.empty();
            }
            Optional<HttpResponse<byte[]>> response = http.tryGet(url.get(), headers());
            if (response.filter(candidate -> candidate.statusCode() == 401).isPresent() && token.isEmpty()) {
                token = fetchToken(response.get()
                                .headers()
                                .firstValue("WWW-Authenticate")
                                .orElse(""))
                        .orElse("");
                response = token.isEmpty() ? Optional.empty() : http.tryGet(url.get(), headers());
            }
            return response.flatMap(ImageSizeLookup::parseJson);
        }

        private Map<String, String> headers() {
            return token.isEmpty()
                    ? Map.of("Accept", MANIFEST_MEDIA_TYPES)
                    : Map.of("Accept", MANIFEST_MEDIA_TYPES, "Authorization", "Bearer " + token);
        }

        /**
         * Fetches a token from the realm in the challenge. A plain HTTP realm is refused if the registry itself uses
         * TLS.
         */
        private Optional<String> fetchToken(String challenge) throws InterruptedException {
            Map<String, String> parameters = new TreeMap<>();
            for (Matcher each = CHALLENGE_PARAMETER.matcher(challenge); each.find(); ) {
                parameters.put(each.group(1), each.group(2));
            }
            String realm = parameters.getOrDefault("realm", "");
            if (!realm.startsWith("https://") && (base.startsWith("https://") || !realm.startsWith("http://"))) {
                return Optional.empty();
            }
            Optional<URI> url = parseUri(realm + "?service=" + urlEncode(parameters.getOrDefault("service", ""))
                    + "&scope=" + urlEncode("repository:" + image.path() + ":pull"));
            Optional<JsonNode> response = url.isEmpty()
                    ? Optional.empty()
                    : http.tryGet(url.get(), Map.of()).flatMap(ImageSizeLookup::parseJson);
            return response.map(json ->
                            json.path("token").asText(json.path("access_token").asText()))
                    .filter(value -> value.matches("[\\x21-\\x7e]+"));
        }
    }

    private static Optional<JsonNode> parseJson(HttpResponse<byte[]> response) {
        try {
            return response.statusCode() == 200 ? Optional.of(JSON.readTree(response.body())) : Optional.empty();
        } catch (JsonProcessingException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new IllegalStateException("unexpected I/O error while parsing a response in memory", e);
        }
    }

    private static Optional<URI> parseUri(String text) {
        try {
            return Optional.of(URI.create(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static String urlEncode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}

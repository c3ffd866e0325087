// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.artifact;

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
 * Asks registries how much comes over the line for an image: its manifest names each layer's compressed size (OCI
 * distribution and image specification 1.1). As nobody in particular: with a token where one is given to everybody, and
 * of private images nothing is known.
 */
final class ImageRegistries {
    private static final String MANIFESTS = String.join(
            ", ",
            "application/vnd.oci.image.index.v1+json",
            "application/vnd.oci.image.manifest.v1+json",
            "application/vnd.docker.distribution.manifest.list.v2+json",
            "application/vnd.docker.distribution.manifest.v2+json");
    private static final Pattern PARAMETER = Pattern.compile("(realm|service|scope)=\"([^\"]*)\"");
    private static final JsonMapper JSON = new JsonMapper();
    private final Web web;

    ImageRegistries(Web web) {
        this.web = web;
    }

    /**
     * @param endpoints that serve this registry at home, asked first
     * @return bytes; empty when nobody tells
     */
    Optional<Long> size(ImageName image, Arch arch, List<String> endpoints) throws InterruptedException {
        String own = "https://" + (image.registry().equals("docker.io") ? "registry-1.docker.io" : image.registry());
        for (String base : Stream.concat(endpoints.stream(), Stream.of(own)).toList()) {
            Optional<Long> size = new Asked(base.replaceAll("/+$", ""), image).size(arch);
            if (size.isPresent()) {
                return size;
            }
        }
        return Optional.empty();
    }

    /** One registry, about one image. */
    private final class Asked {
        private final String base;
        private final ImageName image;
        private String token = "";

        Asked(String base, ImageName image) {
            this.base = base;
            this.image = image;
        }

        Optional<Long> size(Arch arch) throws InterruptedException {
            Optional<JsonNode> first = manifest(image.reference());
            Optional<String> digest = first.flatMap(index -> StreamSupport.stream(
                            index.path("manifests").spliterator(), false)
                    .filter(each -> each.path("platform").path("os").asText().equals("linux")
                            && each.path("platform")
                                    .path("architecture")
                                    .asText()
                                    .equals(arch.id()))
                    .map(each -> each.path("digest").asText())
                    .findFirst());
            return (digest.isPresent() ? manifest(digest.get()) : first)
                    .filter(manifest -> manifest.path("layers").isArray())
                    .map(manifest -> manifest.path("config").path("size").asLong()
                            + StreamSupport.stream(manifest.path("layers").spliterator(), false)
                                    .mapToLong(layer -> layer.path("size").asLong())
                                    .sum());
        }

        private Optional<JsonNode> manifest(String reference) throws InterruptedException {
            Optional<URI> place =
                    uri(base + "/v2/" + image.path() + "/manifests/" + reference + "?ns=" + image.registry());
            if (place.isEmpty()) {
                return Optional.empty();
            }
            Optional<HttpResponse<byte[]>> answer = web.ask(place.get(), headers());
            if (answer.filter(refusal -> refusal.statusCode() == 401).isPresent() && token.isEmpty()) {
                token = token(answer.get()
                                .headers()
                                .firstValue("WWW-Authenticate")
                                .orElse(""))
                        .orElse("");
                answer = token.isEmpty() ? Optional.empty() : web.ask(place.get(), headers());
            }
            return answer.flatMap(ImageRegistries::json);
        }

        private Map<String, String> headers() {
            return token.isEmpty()
                    ? Map.of("Accept", MANIFESTS)
                    : Map.of("Accept", MANIFESTS, "Authorization", "Bearer " + token);
        }

        /** Where the registry says that tokens are given; never without TLS when the registry itself has it. */
        private Optional<String> token(String challenge) throws InterruptedException {
            Map<String, String> said = new TreeMap<>();
            for (Matcher each = PARAMETER.matcher(challenge); each.find(); ) {
                said.put(each.group(1), each.group(2));
            }
            String realm = said.getOrDefault("realm", "");
            if (!realm.startsWith("https://") && (base.startsWith("https://") || !realm.startsWith("http://"))) {
                return Optional.empty();
            }
            Optional<URI> place = uri(realm + "?service=" + encoded(said.getOrDefault("service", "")) + "&scope="
                    + encoded("repository:" + image.path() + ":pull"));
            Optional<JsonNode> answer = place.isEmpty()
                    ? Optional.empty()
                    : web.ask(place.get(), Map.of()).flatMap(ImageRegistries::json);
            return answer.map(json ->
                            json.path("token").asText(json.path("access_token").asText()))
                    .filter(word -> word.matches("[\\x21-\\x7e]+"));
        }
    }

    private static Optional<JsonNode> json(HttpResponse<byte[]> answer) {
        try {
            return answer.statusCode() == 200 ? Optional.of(JSON.readTree(answer.body())) : Optional.empty();
        } catch (JsonProcessingException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new IllegalStateException("bytes in memory are always read", e);
        }
    }

    private static Optional<URI> uri(String text) {
        try {
            return Optional.of(URI.create(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.hearth.domain.checksum.Sha256;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/**
 * Publishes releases to upgrade to, because the offline lab has only one version of each program. The new k3s is the
 * lab's k3s with a different version string, and the new Sealed Secrets manifest has one more ConfigMap. They exercise
 * the upgrade procedure, but not the differences between real Kubernetes versions.
 */
final class NextMinorRelease {
    static final String K3S_VERSION = "v1.37.1+k3s1";
    static final String ADDED_CONFIG_MAP = "added-by-upgrade";

    private static final YAMLMapper YAML = new YAMLMapper();
    private static final Path DOWNLOADS = Lab.STATE.resolve("mirror/internet");

    private NextMinorRelease() {}

    /** Publishes the downloads and writes a releases file for them, in which cert-manager supports the given range. */
    static void publish(Path releasesFile, String certManagerSupports) throws IOException {
        JsonNode releases = YAML.readTree(SimulatedInternet.RELEASES.toFile());
        ObjectNode k3s = releases.withObject("/k3s");
        String installed = k3s.get("version").asText();
        assertEquals(installed.length(), K3S_VERSION.length(), "The version must keep its length in the binary");
        k3s.put("version", K3S_VERSION).remove("checksums");
        publishCopy(k3s.withObject("/binary/amd64"), binary -> binary.replace(installed, K3S_VERSION));

        ObjectNode sealedSecrets = releases.withObject("/sealed-secrets");
        publishCopy(sealedSecrets.withObject("/manifest"), manifest -> manifest + """

                ---
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: %s, namespace: kube-system}
                """.formatted(ADDED_CONFIG_MAP));

        releases.withObject("/cert-manager").put("kubernetes", certManagerSupports);
        YAML.writeValue(releasesFile.toFile(), releases);
    }

    /** Serves an edited copy of a download next to the original, and points the entry at the copy. */
    private static void publishCopy(ObjectNode entry, UnaryOperator<String> edit) throws IOException {
        URI url = URI.create(entry.get("url").asText());
        Path original = DOWNLOADS.resolve(url.getHost() + url.getPath());
        byte[] edited = edit.apply(Files.readString(original, ISO_8859_1)).getBytes(ISO_8859_1);
        Files.write(original.resolveSibling(original.getFileName() + ".next"), edited);
        entry.put("url", url + ".next").put("sha256", Sha256.hexOf(edited));
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.manifest;

import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.ObjectRef;
import java.util.ArrayList;
import java.util.List;

/**
 * Serializes manifests into a single text that can be read without a YAML parser. Each manifest is preceded by a line
 * with its checksum, reference and length.
 */
public final class ManifestListSerializer {
    private static final String NO_NAMESPACE = "-";

    private ManifestListSerializer() {}

    public static String serialize(List<KubernetesManifest> manifests) {
        StringBuilder text = new StringBuilder();
        for (KubernetesManifest manifest : manifests) {
            ObjectRef ref = manifest.ref();
            text.append(String.join(
                            " ",
                            manifest.checksum(),
                            ref.apiVersion(),
                            ref.kind(),
                            ref.namespace().isEmpty() ? NO_NAMESPACE : ref.namespace(),
                            ref.name(),
                            String.valueOf(manifest.yaml().length())))
                    .append('\n')
                    .append(manifest.yaml());
        }
        return text.toString();
    }

    /**
     * Parses serialized manifests.
     *
     * @throws IllegalArgumentException if the text is not in this format
     */
    public static List<KubernetesManifest> deserialize(String text) {
        List<KubernetesManifest> manifests = new ArrayList<>();
        int offset = 0;
        while (offset < text.length()) {
            int end = text.indexOf('\n', offset);
            String[] fields = text.substring(offset, Math.max(offset, end)).split(" ", -1);
            if (fields.length != 6) {
                throw new IllegalArgumentException("Invalid manifest header at offset " + offset);
            }
            int next = end + 1 + Integer.parseInt(fields[5]);
            ObjectRef ref =
                    new ObjectRef(fields[1], fields[2], fields[3].equals(NO_NAMESPACE) ? "" : fields[3], fields[4]);
            manifests.add(KubernetesManifest.withKnownChecksum(ref, text.substring(end + 1, next), fields[0]));
            offset = next;
        }
        return List.copyOf(manifests);
    }
}

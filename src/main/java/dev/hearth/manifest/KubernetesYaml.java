// SPDX-License-Identifier: Apache-2.0
package dev.hearth.manifest;

import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.ObjectRef;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** Serializes typed objects as deterministic YAML, with keys in the order of the API models and a trailing newline. */
public final class KubernetesYaml {
    private static final String DOCUMENT_START = "---\n";

    private KubernetesYaml() {}

    public static KubernetesManifest toManifest(HasMetadata object) {
        String namespace = Objects.requireNonNullElse(object.getMetadata().getNamespace(), "");
        return new KubernetesManifest(
                new ObjectRef(
                        object.getApiVersion(),
                        object.getKind(),
                        namespace,
                        object.getMetadata().getName()),
                write(object));
    }

    /**
     * Parses a document.
     *
     * @throws IllegalArgumentException if it is not a mapping; the message may quote the document
     */
    @SuppressWarnings("unchecked")
    static Map<String, Object> read(String document) {
        try {
            return SerializerHolder.KUBERNETES.unmarshal(document, LinkedHashMap.class);
        } catch (RuntimeException e) {
            // The parser throws various exception types, which are unified here.
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    static String write(Object object) {
        String yaml = SerializerHolder.KUBERNETES.asYaml(object);
        return yaml.startsWith(DOCUMENT_START) ? yaml.substring(DOCUMENT_START.length()) : yaml;
    }

    /** Defers loading the library until first use, so that it does not slow down application startup. */
    private static final class SerializerHolder {
        static final KubernetesSerialization KUBERNETES = new KubernetesSerialization();
    }
}

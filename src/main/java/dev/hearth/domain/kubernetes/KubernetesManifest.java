// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.kubernetes;

import dev.hearth.domain.checksum.Sha256;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A Kubernetes object as it is applied and stored in Git. It is serialized lazily, because the large upstream objects
 * are usually in the cluster already and never need to be. Two manifests are equal if their references and YAML are.
 */
public final class KubernetesManifest {
    private final ObjectRef ref;
    private final @Nullable Map<String, Object> content;
    private final Function<Map<String, Object>, String> writer;
    private volatile @Nullable String text;
    private volatile @Nullable String checksum;
    private volatile @Nullable Map<String, Object> parsedContent;

    private KubernetesManifest(
            ObjectRef ref,
            @Nullable Map<String, Object> content,
            Function<Map<String, Object>, String> writer,
            @Nullable String text) {
        this.ref = ref;
        this.content = content;
        this.writer = writer;
        this.text = text;
    }

    /**
     * Creates a manifest from YAML.
     *
     * @param yaml a single UTF-8 document with keys in the API's order and a trailing newline
     */
    public KubernetesManifest(ObjectRef ref, String yaml) {
        this(ref, null, ignored -> yaml, yaml);
    }

    /**
     * Creates a manifest from YAML whose checksum is known.
     *
     * @param checksum the result of {@link #checksum} when the YAML was generated
     */
    public static KubernetesManifest withKnownChecksum(ObjectRef ref, String yaml, String checksum) {
        KubernetesManifest manifest = new KubernetesManifest(ref, yaml);
        manifest.checksum = checksum;
        return manifest;
    }

    /**
     * Creates a manifest that is serialized on demand.
     *
     * @param content copied, so later changes to the map have no effect
     * @param writer must return the same text for the same content
     */
    public static KubernetesManifest of(
            ObjectRef ref, Map<String, Object> content, Function<Map<String, Object>, String> writer) {
        return new KubernetesManifest(ref, JsonLikeTrees.immutableCopy(content), writer, null);
    }

    public ObjectRef ref() {
        return ref;
    }

    /** Returns a single UTF-8 document with a trailing newline. */
    public String yaml() {
        String serialized = text;
        if (serialized == null) {
            serialized = writer.apply(content == null ? Map.of() : content);
            text = serialized;
        }
        return serialized;
    }

    /**
     * Returns the parsed YAML, parsing it only once.
     *
     * @param reader must return the same content for the same text
     * @return the same instance on every call, which must not be modified
     */
    public Map<String, Object> content(Function<String, Map<String, Object>> reader) {
        Map<String, Object> cached = parsedContent;
        if (cached == null) {
            cached = Collections.unmodifiableMap(reader.apply(yaml()));
            parsedContent = cached;
        }
        return cached;
    }

    /**
     * Returns a checksum of 64 hex digits. It is equal for manifests with the same content that were created in the
     * same way.
     */
    public String checksum() {
        String cached = checksum;
        if (cached == null) {
            cached = content == null ? Sha256.hexOfParts(List.of(yaml())) : JsonLikeTrees.checksum(content);
            checksum = cached;
        }
        return cached;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KubernetesManifest that && ref.equals(that.ref) && yaml().equals(that.yaml());
    }

    @Override
    public int hashCode() {
        return ref.hashCode();
    }

    /** Omits the content, which may be the data of a Secret. */
    @Override
    public String toString() {
        return "KubernetesManifest[" + ref + "]";
    }
}

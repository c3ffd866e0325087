// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A Kubernetes object as it is applied and as it stands in Git. It is written when it is asked for as text: the large
 * ones of upstream mostly are in the cluster already and never are. Two are equal when their names and texts are.
 */
public final class Manifest {
    private final ObjectRef ref;
    private final @Nullable Map<String, Object> content;
    private final Function<Map<String, Object>, String> writer;
    private volatile @Nullable String text;
    private volatile @Nullable String sum;
    private volatile @Nullable Map<String, Object> read;

    private Manifest(
            ObjectRef ref,
            @Nullable Map<String, Object> content,
            Function<Map<String, Object>, String> writer,
            @Nullable String text) {
        this.ref = ref;
        this.content = content;
        this.writer = writer;
        this.text = text;
    }

    /** @param yaml one document, UTF-8, keys in the API's order, ending with a line feed */
    public Manifest(ObjectRef ref, String yaml) {
        this(ref, null, any -> yaml, yaml);
    }

    /** @param sum that {@link #sum} said of it when its text was made */
    public static Manifest summed(ObjectRef ref, String yaml, String sum) {
        Manifest manifest = new Manifest(ref, yaml);
        manifest.sum = sum;
        return manifest;
    }

    /**
     * @param content as it is now; later changes of the map are not seen
     * @param writer the same text for the same content
     */
    public static Manifest of(
            ObjectRef ref, Map<String, Object> content, Function<Map<String, Object>, String> writer) {
        return new Manifest(ref, Contents.copy(content), writer, null);
    }

    public ObjectRef ref() {
        return ref;
    }

    /** One document, UTF-8, ending with a line feed. */
    public String yaml() {
        String written = text;
        if (written == null) {
            written = writer.apply(content == null ? Map.of() : content);
            text = written;
        }
        return written;
    }

    /**
     * What its text says, read once.
     *
     * @param reader the same content for the same text
     * @return the same one each time, not to be changed
     */
    public Map<String, Object> content(Function<String, Map<String, Object>> reader) {
        Map<String, Object> known = read;
        if (known == null) {
            known = Collections.unmodifiableMap(reader.apply(yaml()));
            read = known;
        }
        return known;
    }

    /**
     * Says what it is as shortly as that can be said (64 hex digits): the same for the same content, made in the same
     * way.
     */
    public String sum() {
        String known = sum;
        if (known == null) {
            known = content == null ? KnownSums.sum(List.of(yaml())) : Contents.sum(content);
            sum = known;
        }
        return known;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Manifest that && ref.equals(that.ref) && yaml().equals(that.yaml());
    }

    @Override
    public int hashCode() {
        return ref.hashCode();
    }

    @Override
    public String toString() {
        return "Manifest[ref=" + ref + ", yaml=" + yaml() + "]";
    }
}

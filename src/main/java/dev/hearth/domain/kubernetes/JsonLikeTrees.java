// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.kubernetes;

import dev.hearth.domain.checksum.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Operations on trees of maps, lists and scalars, as produced by a YAML or JSON parser. */
final class JsonLikeTrees {
    private JsonLikeTrees() {}

    /** Returns an unmodifiable deep copy that preserves order. */
    static Map<String, Object> immutableCopy(Map<String, Object> content) {
        Map<String, Object> copy = LinkedHashMap.newLinkedHashMap(content.size());
        content.forEach((key, value) -> copy.put(key, value == null ? null : copyValue(value)));
        return Collections.unmodifiableMap(copy);
    }

    @SuppressWarnings("unchecked")
    private static Object copyValue(Object value) {
        return switch (value) {
            case Map<?, ?> map -> immutableCopy((Map<String, Object>) map);
            case List<?> list -> {
                List<Object> copy = new ArrayList<>(list.size());
                list.forEach(item -> copy.add(item == null ? null : copyValue(item)));
                yield Collections.unmodifiableList(copy);
            }
            default -> value;
        };
    }

    /**
     * Returns a SHA-256 as 64 hex digits. It covers the type, length and content of every element in order, so
     * different trees never produce the same input bytes.
     */
    static String checksum(Map<String, Object> content) {
        MessageDigest digest = Sha256.newDigest();
        updateDigest(digest, content);
        return HexFormat.of().formatHex(digest.digest());
    }

    private static void updateDigest(MessageDigest digest, @Nullable Object value) {
        switch (value) {
            case null -> writeHeader(digest, '0', 0);
            case Map<?, ?> map -> {
                writeHeader(digest, 'm', map.size());
                map.forEach((key, item) -> {
                    updateDigest(digest, key);
                    updateDigest(digest, item);
                });
            }
            case List<?> list -> {
                writeHeader(digest, 'l', list.size());
                list.forEach(item -> updateDigest(digest, item));
            }
            default -> {
                byte[] bytes = value.toString().getBytes(StandardCharsets.UTF_8);
                writeHeader(digest, value instanceof String ? 's' : value instanceof Number ? 'n' : 'b', bytes.length);
                digest.update(bytes);
            }
        }
    }

    private static void writeHeader(MessageDigest digest, char kind, int length) {
        digest.update((byte) kind);
        for (int shift = 24; shift >= 0; shift -= 8) {
            digest.update((byte) (length >>> shift));
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator.data;

import java.util.LinkedHashMap;
import java.util.Map;

/** Operations on objects that are represented as nested maps. A list counts as a single field. */
public final class NestedMaps {
    private NestedMaps() {}

    /** Returns the fields of both maps. The second map takes precedence where they differ. */
    public static Map<String, Object> merge(Map<String, Object> first, Map<String, Object> second) {
        Map<String, Object> merged = new LinkedHashMap<>(first);
        second.forEach((key, value) -> merged.put(
                key,
                (first.get(key) instanceof Map && value instanceof Map)
                        ? merge(asMap(first.get(key)), asMap(value))
                        : value));
        return merged;
    }

    /** Returns the first map without the fields that the second has. */
    static Map<String, Object> without(Map<String, Object> first, Map<String, Object> second) {
        Map<String, Object> rest = new LinkedHashMap<>();
        first.forEach((key, value) -> {
            if (!second.containsKey(key)) {
                rest.put(key, value);
            } else if (value instanceof Map && second.get(key) instanceof Map) {
                Map<String, Object> inner = without(asMap(value), asMap(second.get(key)));
                if (!inner.isEmpty()) {
                    rest.put(key, inner);
                }
            }
        });
        return rest;
    }

    /** Returns whether both maps have a field with different values. */
    static boolean conflict(Map<String, Object> first, Map<String, Object> second) {
        return second.entrySet().stream().anyMatch(entry -> {
            Object existing = first.get(entry.getKey());
            if (existing == null) {
                return false;
            }
            boolean bothMaps = existing instanceof Map && entry.getValue() instanceof Map;
            return bothMaps ? conflict(asMap(existing), asMap(entry.getValue())) : !existing.equals(entry.getValue());
        });
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> asMap(Object value) {
        return (Map<String, Object>) value;
    }
}

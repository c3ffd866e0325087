// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.problem;

/**
 * The draft field that a problem refers to, in plan file notation such as {@code network.vip} or {@code nodes[1].host}.
 *
 * @param path keys joined by dots, with zero-based list indexes in brackets; never empty
 */
public record FieldPath(String path) {
    public FieldPath {
        if (path.isBlank()) {
            throw new IllegalArgumentException("the field path must not be blank");
        }
    }

    public static FieldPath of(String path) {
        return new FieldPath(path);
    }

    /** Returns the field {@code key} of the node at the zero-based {@code index}. */
    public static FieldPath node(int index, String key) {
        return new FieldPath("nodes[" + index + "]." + key);
    }
}

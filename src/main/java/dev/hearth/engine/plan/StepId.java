// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.plan;

import java.util.regex.Pattern;

/**
 * The stable identifier of a step, used in journal entries, logs, texts and screenshots.
 *
 * @param value kebab-case segments joined by slashes, such as {@code node2/join-server}; a node name may contain dots
 */
public record StepId(String value) implements Comparable<StepId> {
    private static final Pattern FORMAT = Pattern.compile("[a-z0-9][a-z0-9.-]*(/[a-z0-9][a-z0-9-]*)*");

    public StepId {
        if (!FORMAT.matcher(value).matches()) {
            throw new IllegalArgumentException("Invalid step ID: " + value);
        }
    }

    public static StepId of(String value) {
        return new StepId(value);
    }

    @Override
    public int compareTo(StepId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}

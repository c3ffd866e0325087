// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.plan;

/**
 * Thrown when a step requests an output that no finished step has produced. This is expected in a dry run; otherwise it
 * is a bug in the plan.
 */
public final class MissingOutputException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final transient OutputKey<?> key;

    public MissingOutputException(OutputKey<?> key) {
        super("nothing has given " + key.name());
        this.key = key;
    }

    public OutputKey<?> key() {
        return key;
    }
}

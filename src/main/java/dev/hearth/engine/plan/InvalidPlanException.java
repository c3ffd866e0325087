// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.plan;

import java.util.List;

/** Thrown when steps do not form a valid plan. This is a bug in Hearth, not a user error. */
public final class InvalidPlanException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public InvalidPlanException(List<String> errors) {
        super(String.join("; ", errors));
    }
}

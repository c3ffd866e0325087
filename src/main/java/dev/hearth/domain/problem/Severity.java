// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.problem;

import dev.hearth.domain.message.EnumIds;

/**
 * The severity of a problem. Only {@link #BLOCKING} stops an operation. The user may accept a {@link #SHOULD_FIX}
 * problem, which is recorded.
 */
public enum Severity {
    BLOCKING,
    SHOULD_FIX,
    INFO;

    /** Returns the id used in text keys, such as {@code should-fix}. */
    public String id() {
        return EnumIds.of(this);
    }
}

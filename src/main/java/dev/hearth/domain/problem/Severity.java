// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.problem;

import java.util.Locale;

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
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

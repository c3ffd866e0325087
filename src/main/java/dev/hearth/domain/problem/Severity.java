// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.problem;

import java.util.Locale;

/**
 * How much a problem weighs. Only {@link #BLOCKING} stops; {@link #SHOULD_FIX} may be accepted, and that is recorded.
 */
public enum Severity {
    BLOCKING,
    SHOULD_FIX,
    INFO;

    /** As in keys of texts: {@code should-fix}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

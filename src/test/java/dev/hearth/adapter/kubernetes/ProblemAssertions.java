// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import org.junit.jupiter.api.function.Executable;

/** Asserts that a call fails, and returns its problem. */
final class ProblemAssertions {
    private ProblemAssertions() {}

    static Problem problemOf(Executable call) {
        return assertThrows(ProblemException.class, call).problem();
    }
}

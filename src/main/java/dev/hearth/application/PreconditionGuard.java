// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import java.util.Optional;

/** Turns the result of a precondition check into an exception. */
final class PreconditionGuard {
    private PreconditionGuard() {}

    static void requireNone(Optional<Problem> blocker) throws ProblemException {
        if (blocker.isPresent()) {
            throw blocker.get().asException();
        }
    }
}

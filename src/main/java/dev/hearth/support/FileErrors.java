// SPDX-License-Identifier: Apache-2.0
package dev.hearth.support;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import java.nio.file.Path;

/** Translates failures of the local file system into problems. */
public final class FileErrors {
    private FileErrors() {}

    public static ProblemException unwritable(Path path, Exception cause) {
        return Problem.blocking(ProblemCode.STORE_UNWRITABLE)
                .withArg("path", path)
                .withDetail(cause.toString())
                .asException(cause);
    }
}

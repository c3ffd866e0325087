// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import java.util.Map;
import java.util.Optional;

/** Translates a JavaFX startup failure into a problem that says what the system lacks. */
final class ToolkitStartupErrors {
    private ToolkitStartupErrors() {}

    /**
     * Translates only errors that JavaFX threw before there was a window. Anything else comes from Hearth and is
     * rethrown.
     */
    static ProblemException translate(Throwable thrown) {
        String message = rootMessage(thrown);
        if (message.contains("DISPLAY")) {
            String display = Optional.ofNullable(System.getenv("DISPLAY"))
                    .filter(name -> !name.isBlank())
                    .orElse("-");
            return Problem.blocking(ProblemCode.NO_DISPLAY, Map.of("display", display))
                    .withDetail(message)
                    .asException(thrown);
        } else if (rootCause(thrown) instanceof UnsatisfiedLinkError) {
            return new ProblemException(Problem.blocking(ProblemCode.NO_TOOLKIT, Map.of("found", message)), thrown);
        } else if (thrown instanceof RuntimeException runtime) {
            throw runtime;
        }
        throw (Error) thrown;
    }

    private static Throwable rootCause(Throwable thrown) {
        Throwable root = thrown;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }

    private static String rootMessage(Throwable thrown) {
        Throwable root = rootCause(thrown);
        return Optional.ofNullable(root.getMessage()).orElse(root.getClass().getSimpleName());
    }
}

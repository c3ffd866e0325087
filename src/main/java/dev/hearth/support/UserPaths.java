// SPDX-License-Identifier: Apache-2.0
package dev.hearth.support;

import dev.hearth.domain.input.PathSyntax;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Converts the text of a CLI option, field, plan key or environment variable to a path. See {@link PathSyntax}. */
public final class UserPaths {
    private UserPaths() {}

    /**
     * Parses a path and expands {@code ~} to the user's home folder.
     *
     * @throws InvalidPathException if the text is not a valid path on this computer
     */
    public static Path parse(String text) {
        return parse(text, Path.of(System.getProperty("user.home")));
    }

    /** Like {@link #parse(String)}, with the given home folder. */
    public static Path parse(String text, Path home) {
        String path = PathSyntax.local()
                .parse(text)
                .orElseThrow(() -> new InvalidPathException(
                        text, "The path is empty or contains a character that is not allowed in file names"));
        return path.equals("~") || path.startsWith("~/") ? home.resolve(path.replaceFirst("^~/*", "")) : Path.of(path);
    }

    /**
     * Parses the path in a field, and leaves {@code ~} for the adapter to expand.
     *
     * @throws ProblemException FIELD_INVALID if the text is not a valid path on this computer
     */
    public static Path parseField(String text) throws ProblemException {
        return tryParse(text, Path.of("~"))
                .orElseThrow(() -> Problem.blocking(
                                ProblemCode.FIELD_INVALID, Map.of("found", text.strip(), "required", "@shape.path"))
                        .asException());
    }

    /** Like {@link #parse(String, Path)}, but returns empty for an invalid path. */
    public static Optional<Path> tryParse(String text, Path home) {
        try {
            return Optional.of(parse(text, home));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }
}

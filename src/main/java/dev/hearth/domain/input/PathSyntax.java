// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.input;

import java.util.Optional;
import java.util.regex.Pattern;

/** Parses the local paths that users type or paste, by the rules of an operating system. */
public enum PathSyntax {
    UNIX(Pattern.compile("\\p{Cntrl}")),
    WINDOWS(Pattern.compile("[\\p{Cntrl}<>\"|?*]|(?<!^[A-Za-z]):"));

    private static final Pattern HOME =
            Pattern.compile("^(?:~|(?i:%USERPROFILE%|\\$env:USERPROFILE)|\\$HOME|\\$\\{HOME})(?=[/\\\\]|$)");
    private static final Pattern DRIVE = Pattern.compile("[A-Za-z]:[/\\\\]");
    private static final Pattern WINDOWS_RELATIVE = Pattern.compile("(?:~|\\.{1,2})\\\\");
    /** The prefix that lifts the Windows limit on path length. Java adds it where needed. */
    private static final Pattern LONG_PATH_PREFIX = Pattern.compile("^\\\\\\\\\\?\\\\(?=[A-Za-z]:)");

    private final Pattern invalidCharacter;

    PathSyntax(Pattern invalidCharacter) {
        this.invalidCharacter = invalidCharacter;
    }

    /** Returns the syntax of the computer that runs Hearth. */
    public static PathSyntax local() {
        return System.getProperty("os.name", "").startsWith("Windows") ? WINDOWS : UNIX;
    }

    /** Returns whether a path starts with a Windows drive letter. */
    public static boolean hasDrive(String path) {
        return DRIVE.matcher(path).lookingAt();
    }

    /**
     * Returns the path without surrounding spaces and quotes, which Explorer's "Copy as path" adds. A path in the home
     * folder is returned as {@code ~/...}, however it was written.
     *
     * @return empty if the text is blank or contains a character that this system does not allow in a path
     */
    public Optional<String> parse(String text) {
        String path = HOME.matcher(PastedText.trim(text)).replaceFirst("~");
        if (this == WINDOWS) {
            path = path.startsWith("~")
                    ? path.replace('\\', '/')
                    : LONG_PATH_PREFIX.matcher(path).replaceFirst("");
        } else if (WINDOWS_RELATIVE.matcher(path).lookingAt()) {
            path = path.replace('\\', '/');
        } else if (path.startsWith("/") || path.startsWith("~/")) {
            // A terminal escapes the spaces in the path of a dropped file.
            path = path.replace("\\ ", " ");
        }
        return path.isEmpty() || invalidCharacter.matcher(path).find() ? Optional.empty() : Optional.of(path);
    }
}

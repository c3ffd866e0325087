// SPDX-License-Identifier: Apache-2.0
package dev.hearth.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Operations on a folder and everything in it. */
public final class FileTrees {
    private FileTrees() {}

    /** Deletes a file or a folder with its content, if it exists. Symbolic links are deleted, not followed. */
    public static void delete(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            for (Path child : list(path)) {
                delete(child);
            }
        } else if (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS) && !Files.isWritable(path)) {
            // Windows refuses to delete read-only files, such as Git objects.
            var _ = path.toFile().setWritable(true);
        }
        Files.deleteIfExists(path);
    }

    /** Returns the entries of a folder, sorted by name. */
    public static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList();
        }
    }
}

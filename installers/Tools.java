// SPDX-License-Identifier: Apache-2.0
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/** Runs the tools that build the packages. A collection among the arguments stands for its elements. */
final class Tools {
    private Tools() {}

    /** Runs a tool of the current JDK, such as jlink. */
    static void run(String tool, Object... arguments) throws IOException {
        int exitCode = ToolProvider.findFirst(tool)
                .orElseThrow(() -> new IOException("This JDK has no " + tool))
                .run(System.out, System.err, flatten(arguments));
        requireSuccess(tool, exitCode);
    }

    /** Runs an external program. */
    static void exec(Object... command) throws IOException, InterruptedException {
        requireSuccess(
                command[0],
                new ProcessBuilder(flatten(command)).inheritIO().start().waitFor());
    }

    /** Returns an environment variable. GitHub Actions sets a missing secret to the empty string. */
    static Optional<String> environment(String name) {
        return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isBlank());
    }

    /**
     * Writes one of jpackage's templates with a fragment inserted before the last occurrence of a marker. A complete
     * copy in this repository would have to be compared with every new JDK.
     */
    static void extendTemplate(String template, String marker, Path fragment, Path target) throws IOException {
        String text =
                Files.readString(Path.of(URI.create("jrt:/jdk.jpackage/jdk/jpackage/internal/resources/" + template)));
        int position = text.lastIndexOf(marker);
        if (position < 0) {
            throw new IOException("jpackage's " + template + " does not contain " + marker);
        }
        Files.createDirectories(target.getParent());
        Files.writeString(target, text.substring(0, position) + Files.readString(fragment) + text.substring(position));
    }

    static List<Path> listFiles(Path folder) throws IOException {
        try (Stream<Path> paths = Files.walk(folder)) {
            return paths.filter(Files::isRegularFile).toList();
        }
    }

    /** Copies an entry of a zip file to the same path below a folder, and returns the copy. */
    static Path extract(Path entry, Path folder) throws IOException {
        Path target = folder.resolve(entry.toString().substring(1));
        Files.createDirectories(target.getParent());
        return Files.copy(entry, target);
    }

    static void deleteTree(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> paths = Files.walk(folder)) {
                for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                    // jpackage makes launchers read-only, which prevents deletion on Windows.
                    if (!path.toFile().delete()) {
                        path.toFile().setWritable(true);
                        Files.delete(path);
                    }
                }
            }
        }
    }

    private static String[] flatten(Object[] arguments) {
        return Stream.of(arguments)
                .flatMap(argument -> argument instanceof Collection<?> many ? many.stream() : Stream.of(argument))
                .map(Object::toString)
                .toArray(String[]::new);
    }

    private static void requireSuccess(Object program, int exitCode) throws IOException {
        if (exitCode != 0) {
            throw new IOException(program + " exited with code " + exitCode);
        }
    }
}

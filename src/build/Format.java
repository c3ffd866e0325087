// SPDX-License-Identifier: Apache-2.0

import com.palantir.javaformat.java.Formatter;
import com.palantir.javaformat.java.FormatterException;
import com.palantir.javaformat.java.JavaFormatterOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Checks ({@code check}) or reformats ({@code apply}) the Java sources with palantir-java-format.
 *
 * <p>The formatter parses with the compiler of the JDK that it runs on. Formatter plugins run it inside Maven, which
 * may be on a JDK too old to parse these sources, so the build starts this program on the toolchain's JDK instead.
 */
public final class Format {
    private static final List<Path> ROOTS = List.of(Path.of("src"), Path.of("installers"));

    /** Checksums of sources that are known to be formatted, so that only changed files are formatted again. */
    private static final Path CACHE =
            Path.of("target", "formatted-" + Formatter.class.getPackage().getImplementationVersion());

    private static final Formatter FORMATTER = Formatter.createFormatter(JavaFormatterOptions.builder()
            .style(JavaFormatterOptions.Style.PALANTIR)
            .formatJavadoc(true)
            .build());

    private final Set<String> knownFormatted = ConcurrentHashMap.newKeySet();
    private final boolean apply;

    private Format(boolean apply) {
        this.apply = apply;
    }

    public static void main(String[] args) throws IOException {
        List<Path> unformatted = new Format(args[0].equals("apply")).run();
        if (!unformatted.isEmpty()) {
            unformatted.forEach(file -> System.err.println("Not formatted: " + file));
            System.err.println("To format the sources, run: mvn validate exec:exec@format");
            System.exit(1);
        }
    }

    /** Returns the files that are still not formatted. */
    private List<Path> run() throws IOException {
        if (Files.exists(CACHE)) {
            knownFormatted.addAll(Files.readAllLines(CACHE));
        }
        List<Path> sources = ROOTS.stream().flatMap(Format::findSources).toList();
        List<Path> unformatted =
                sources.parallelStream().filter(file -> !process(file)).toList();
        Files.createDirectories(CACHE.getParent());
        Files.write(CACHE, knownFormatted);
        return unformatted;
    }

    /** Checks or reformats one file, and returns whether it is formatted afterwards. */
    private boolean process(Path file) {
        try {
            String source = Files.readString(file);
            if (knownFormatted.contains(checksum(source))) {
                return true;
            }
            String formatted = FORMATTER.formatSource(FORMATTER.fixImports(source));
            if (formatted.equals(source)) {
                knownFormatted.add(checksum(source));
                return true;
            }
            if (apply) {
                Files.writeString(file, formatted);
            }
            // The formatter sometimes needs a second pass to reach a stable result.
            return apply && process(file);
        } catch (IOException | FormatterException e) {
            System.err.println(file + ": " + e.getMessage());
            return false;
        }
    }

    private static Stream<Path> findSources(Path root) {
        try {
            return Files.find(
                    root, Integer.MAX_VALUE, (file, _) -> file.toString().endsWith(".java"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String checksum(String source) {
        return UUID.nameUUIDFromBytes(source.getBytes(StandardCharsets.UTF_8)).toString();
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.store;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/**
 * Why a text cannot be read as YAML, and where. The message may hold words of the text, so whoever reads secrets tells
 * the place alone.
 */
final class YamlFault extends Exception {
    private static final long serialVersionUID = 1L;
    private final String code;
    private final transient @Nullable Mark mark;

    YamlFault(String found, @Nullable Mark mark) {
        this(found, "", mark);
    }

    /**
     * @param code which of its texts a problem has for this: {@code encoding}, {@code missing}, {@code denied},
     *     {@code folder}; may be empty
     */
    YamlFault(String found, String code, @Nullable Mark mark) {
        super(found);
        this.code = code;
        this.mark = mark;
    }

    /** Why a file does not open. */
    static YamlFault of(Path file, IOException cause) {
        String code = cause instanceof NoSuchFileException
                ? "missing"
                : cause instanceof AccessDeniedException ? "denied" : Files.isDirectory(file) ? "folder" : "";
        return new YamlFault(cause.getClass().getSimpleName(), code, null);
    }

    /** Without the snippet that the library puts into its own message. */
    static YamlFault of(MarkedYAMLException cause) {
        String words = cause.getProblem() == null ? "no YAML" : cause.getProblem();
        return new YamlFault(words, cause.getProblemMark() == null ? cause.getContextMark() : cause.getProblemMark());
    }

    /** From 1. */
    Optional<Integer> line() {
        return Optional.ofNullable(mark).map(at -> at.getLine() + 1);
    }

    /** From 1. */
    Optional<Integer> column() {
        return Optional.ofNullable(mark).map(at -> at.getColumn() + 1);
    }

    String found() {
        return String.valueOf(getMessage());
    }

    /**
     * For the texts of a problem: {@code file}, {@code place} (with line and column, as compilers write it),
     * {@code line}, {@code column}, {@code code}.
     */
    Map<String, String> args(String file) {
        Map<String, String> args = new TreeMap<>(Map.of("file", file));
        args.put(
                "place",
                file
                        + line().map(line -> ":" + line).orElse("")
                        + column().map(column -> ":" + column).orElse(""));
        line().ifPresent(line -> args.put("line", line.toString()));
        column().ifPresent(column -> args.put("column", column.toString()));
        if (!code.isEmpty()) {
            args.put("code", code);
        }
        return args;
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.ssh.SshPublicKey;
import dev.hearth.support.AtomicFile;
import dev.hearth.support.FileErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Hearth's own known_hosts file, in OpenSSH's format (sshd(8), "SSH_KNOWN_HOSTS FILE FORMAT") with unhashed names.
 *
 * <p>The file is read on every call, so changes by another Hearth process or an editor take effect. Unrelated lines are
 * preserved.
 */
public final class KnownHosts {
    private final Path file;

    public KnownHosts(Path file) {
        this.file = file;
    }

    /** Returns {@code host}, or {@code [host]:port} for a port other than 22, in lower case as OpenSSH does. */
    public static String hostEntryName(String host, int port) {
        String lower = host.toLowerCase(Locale.ROOT);
        return port == 22 ? lower : "[" + lower + "]:" + port;
    }

    /** Returns the keys pinned for the name, excluding those marked {@code @revoked} or {@code @cert-authority}. */
    public synchronized List<SshPublicKey> pinnedKeys(String name) throws ProblemException {
        List<SshPublicKey> keys = new ArrayList<>();
        for (String line : readLines()) {
            Entry entry = Entry.parse(line);
            if (entry.names().contains(name)) {
                keys.add(entry.key());
            }
        }
        return keys;
    }

    public List<String> pinnedLines(String name) throws ProblemException {
        return pinnedKeys(name).stream().map(key -> formatLine(name, key)).toList();
    }

    private static String formatLine(String names, SshPublicKey key) {
        return names + " " + key.type() + " " + key.base64();
    }

    /** Pins the key for the name, replacing all keys pinned for it before. */
    public synchronized void pin(String name, SshPublicKey key) throws ProblemException {
        List<String> newLines = new ArrayList<>();
        for (String line : readLines()) {
            Entry entry = Entry.parse(line);
            if (!entry.names().contains(name)) {
                newLines.add(line);
            } else if (entry.names().size() > 1) {
                newLines.add(entry.without(name));
            }
        }
        newLines.add(formatLine(name, key));
        try {
            replace(newLines);
        } catch (IOException e) {
            throw FileErrors.unwritable(file, e);
        }
    }

    private List<String> readLines() throws ProblemException {
        try {
            return Files.readAllLines(file);
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw FileErrors.unwritable(file, e);
        }
    }

    private void replace(List<String> lines) throws IOException {
        AtomicFile.replace(
                file,
                lines.stream()
                        .map(line -> line + "\n")
                        .collect(Collectors.joining())
                        .getBytes(StandardCharsets.UTF_8));
    }

    /**
     * One line of the known_hosts file. The list of host names is empty for a comment, and for a line with a marker
     * such as {@code @revoked}.
     */
    private record Entry(List<String> names, SshPublicKey key) {
        private static final Entry NONE = new Entry(List.of(), new SshPublicKey("", ""));

        static Entry parse(String line) {
            String[] fields = line.strip().split("\\s+", 4);
            if (fields.length < 3 || line.startsWith("#") || line.startsWith("@")) {
                return NONE;
            }
            return new Entry(Arrays.asList(fields[0].split(",", -1)), new SshPublicKey(fields[1], fields[2]));
        }

        String without(String name) {
            return formatLine(
                    String.join(
                            ",",
                            names.stream().filter(other -> !other.equals(name)).toList()),
                    key);
        }
    }
}

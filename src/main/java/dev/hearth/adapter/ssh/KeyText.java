// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads the file of a private key, and tells apart why one is none. */
final class KeyText {
    /** An RSA key of 16384 bits takes 13 kB; what is much larger is something else. */
    private static final int LIMIT = 1 << 16;

    private static final Set<PosixFilePermission> OWN =
            Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE, PosixFilePermission.OWNER_EXECUTE);

    /** One line of OpenSSH (sshd(8), AUTHORIZED_KEYS). */
    private static final Pattern PUBLIC_LINE = Pattern.compile("(ssh|ecdsa|sk-ssh|sk-ecdsa)-\\S+ AAAA");
    /** RFC 4716, or PEM (RFC 7468, 13). */
    private static final Pattern PUBLIC = Pattern.compile("(---- BEGIN SSH2 PUBLIC KEY|-----BEGIN (RSA )?PUBLIC KEY)");

    private static final Pattern CERTIFICATE = Pattern.compile("-----BEGIN (TRUSTED )?CERTIFICATE");
    /** Those of hardware tokens: the file only says which token has the key (OpenSSH, PROTOCOL.u2f). */
    static final List<String> TOKENS = List.of("sk-ssh-ed25519@openssh.com", "sk-ecdsa-sha2-nistp256@openssh.com");

    private static final String OPENSSH = "-----BEGIN OPENSSH PRIVATE KEY-----";
    /**
     * Characters of OpenSSH's form in which its public half begins and the private one does not yet (OpenSSH,
     * PROTOCOL.key).
     */
    private static final int PUBLIC_PART = 200;

    /** Characters that hold the longest name of a kind of key, and more. */
    private static final int START = 80;

    private KeyText() {}

    static byte[] read(String path) throws ProblemException {
        try {
            Path file = file(path);
            if (Files.isDirectory(file)) {
                throw unreadable(path, "folder", null);
            }
            byte[] text;
            try (InputStream in = Files.newInputStream(file)) {
                text = in.readNBytes(LIMIT + 1);
            }
            if (text.length > LIMIT) {
                throw unreadable(path, "format", null);
            }
            String wrong = wrong(text);
            if (!wrong.isEmpty()) {
                throw unreadable(path, wrong, null);
            }
            return text;
        } catch (NoSuchFileException | InvalidPathException e) {
            throw unreadable(path, "missing", e);
        } catch (AccessDeniedException e) {
            throw unreadable(path, "denied", e);
        } catch (IOException e) {
            throw unreadable(path, "", e);
        }
    }

    private static Path file(String path) {
        return path.startsWith("~/") ? Path.of(System.getProperty("user.home"), path.substring(2)) : Path.of(path);
    }

    /** What it is instead of a private key, when that can be told; else empty. */
    private static String wrong(byte[] text) {
        String start = start(text);
        if (start.isEmpty()) {
            return "empty";
        } else if (PUBLIC.matcher(start).lookingAt()) {
            return "public";
        } else if (CERTIFICATE.matcher(start).lookingAt()) {
            return "certificate";
        }
        return "";
    }

    /** Where the first line is that says anything. */
    private static int begin(byte[] text) {
        int at = 0;
        while (at < text.length && Character.isWhitespace(text[at])) {
            at++;
        }
        return at;
    }

    /**
     * Of its first line, which tells what it is. The next one may be secret, and a string cannot be filled with zeros.
     */
    private static String start(byte[] text) {
        int from = begin(text);
        int to = from;
        while (to < Math.min(text.length, from + START) && text[to] != '\n' && text[to] != '\r') {
            to++;
        }
        return new String(text, from, to - from, StandardCharsets.ISO_8859_1);
    }

    /**
     * The public key in base64, where a file of OpenSSH has no more: enough for an agent that holds the private one.
     */
    static Optional<String> publicKey(byte[] text) {
        return PUBLIC_LINE.matcher(start(text)).lookingAt()
                ? Optional.of(
                        new String(text, StandardCharsets.ISO_8859_1).strip().split("\\s+", -1)[1])
                : Optional.empty();
    }

    /** Why a file that looks like a private key cannot be used. */
    static String refused(byte[] text, Exception cause) {
        if (start(text).startsWith(OPENSSH)) {
            int from = begin(text);
            String start =
                    new String(text, from, Math.min(text.length - from, PUBLIC_PART), StandardCharsets.ISO_8859_1);
            String base64 = start.substring(OPENSSH.length()).replaceAll("[^A-Za-z0-9+/]", "");
            String inside = new String(
                    Base64.getDecoder().decode(base64.substring(0, base64.length() / 4 * 4)),
                    StandardCharsets.ISO_8859_1);
            if (TOKENS.stream().anyMatch(inside::contains)) {
                return "token";
            }
        }
        // So says jsch of a cipher or a key derivation that takes a library which Hearth does without.
        return String.valueOf(cause.getMessage()).endsWith("is not available") ? "lock" : "format";
    }

    /**
     * That others may read it: ssh refuses such a key (ssh(1), FILES). Where permissions are another thing, nothing is
     * said.
     */
    static Optional<Problem> exposed(String path) {
        try {
            Set<PosixFilePermission> modes = Files.getPosixFilePermissions(file(path));
            return modes.stream().allMatch(OWN::contains) || isPublic(file(path))
                    ? Optional.empty()
                    : Optional.of(Problem.warning(
                            ProblemCode.SSH_KEY_EXPOSED,
                            Map.of("path", path, "found", PosixFilePermissions.toString(modes))));
        } catch (IOException | InvalidPathException | UnsupportedOperationException e) {
            return Optional.empty();
        }
    }

    private static boolean isPublic(Path file) throws IOException {
        byte[] text = Files.readAllBytes(file);
        try {
            return publicKey(text).isPresent();
        } finally {
            Arrays.fill(text, (byte) 0);
        }
    }

    /** @param code as in {@link dev.hearth.port.RemoteHosts#locked}; empty when the file may not be read */
    static ProblemException unreadable(String path, String code, @org.jspecify.annotations.Nullable Exception cause) {
        Map<String, String> args = new TreeMap<>(Map.of("path", path));
        if (!code.isEmpty()) {
            args.put("code", code);
        }
        Problem problem = Problem.blocking(ProblemCode.SSH_KEY_UNREADABLE, args);
        return cause == null ? problem.asException() : new ProblemException(problem.detail(cause.toString()), cause);
    }
}

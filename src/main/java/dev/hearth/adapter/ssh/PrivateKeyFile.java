// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.support.TextFile;
import dev.hearth.support.UserPaths;
import java.io.IOException;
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

/** Reads a private key file and diagnoses why a file is not a usable key. */
final class PrivateKeyFile {
    private static final Set<PosixFilePermission> OWNER_PERMISSIONS =
            Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE, PosixFilePermission.OWNER_EXECUTE);

    /** Matches a public key in OpenSSH's one-line format (sshd(8), AUTHORIZED_KEYS). */
    private static final Pattern OPENSSH_PUBLIC_KEY = Pattern.compile("(ssh|ecdsa|sk-ssh|sk-ecdsa)-\\S+ AAAA");
    /** Matches a public key in RFC 4716 or PEM format (RFC 7468, section 13). */
    private static final Pattern PUBLIC_KEY_HEADER =
            Pattern.compile("(---- BEGIN SSH2 PUBLIC KEY|-----BEGIN (RSA )?PUBLIC KEY)");

    private static final Pattern CERTIFICATE_HEADER = Pattern.compile("-----BEGIN (TRUSTED )?CERTIFICATE");
    /**
     * The key types of hardware security keys. Their files only identify the device that holds the key (OpenSSH,
     * PROTOCOL.u2f).
     */
    static final List<String> SECURITY_KEY_TYPES =
            List.of("sk-ssh-ed25519@openssh.com", "sk-ecdsa-sha2-nistp256@openssh.com");

    private static final String OPENSSH_HEADER = "-----BEGIN OPENSSH PRIVATE KEY-----";
    /**
     * The length of a prefix of an OpenSSH key file that includes the start of the public key but none of the private
     * key (OpenSSH, PROTOCOL.key).
     */
    private static final int PUBLIC_SECTION_CHARS = 200;

    /** More than enough characters for the longest key type name. */
    private static final int FIRST_LINE_CHARS = 80;

    private PrivateKeyFile() {}

    static byte[] read(String path) throws ProblemException {
        try {
            Path file = UserPaths.parse(path);
            if (Files.isDirectory(file)) {
                throw unreadable(path, "folder", null);
            }
            byte[] text = TextFile.readKey(file);
            String mismatch = detectNonKeyContent(text);
            if (!mismatch.isEmpty()) {
                throw unreadable(path, mismatch, null);
            }
            return text;
        } catch (TextFile.TooLargeException e) {
            throw unreadable(path, "large", null);
        } catch (NoSuchFileException | InvalidPathException e) {
            throw unreadable(path, "missing", e);
        } catch (AccessDeniedException e) {
            throw unreadable(path, "denied", e);
        } catch (IOException e) {
            throw unreadable(path, "", e);
        }
    }

    /** Returns where ssh looks for the certificate of a private or public key file. */
    static Path certificateOf(String path) {
        return UserPaths.parse(path.replaceFirst("\\.pub$", "") + "-cert.pub");
    }

    /**
     * Returns a code for what the file contains instead of a private key, or an empty string if that cannot be
     * determined.
     */
    private static String detectNonKeyContent(byte[] text) {
        String prefix = firstLine(text);
        if (prefix.isEmpty()) {
            return "empty";
        } else if (PUBLIC_KEY_HEADER.matcher(prefix).lookingAt()) {
            return "public";
        } else if (CERTIFICATE_HEADER.matcher(prefix).lookingAt()) {
            return "certificate";
        }
        return "";
    }

    /** Returns the offset of the first non-whitespace character. */
    private static int skipWhitespace(byte[] text) {
        int offset = 0;
        while (offset < text.length && Character.isWhitespace(text[offset])) {
            offset++;
        }
        return offset;
    }

    /**
     * Returns the start of the first line, which identifies the file. The next line may be secret, and a String cannot
     * be zeroed.
     */
    private static String firstLine(byte[] text) {
        int from = skipWhitespace(text);
        int to = from;
        while (to < Math.min(text.length, from + FIRST_LINE_CHARS) && text[to] != '\n' && text[to] != '\r') {
            to++;
        }
        return new String(text, from, to - from, StandardCharsets.ISO_8859_1);
    }

    /**
     * Returns the Base64 public key if the file is an OpenSSH public key. That is enough when an agent holds the
     * private key.
     */
    static Optional<String> publicKey(byte[] text) {
        return OPENSSH_PUBLIC_KEY.matcher(firstLine(text)).lookingAt()
                ? Optional.of(
                        new String(text, StandardCharsets.ISO_8859_1).strip().split("\\s+", -1)[1])
                : Optional.empty();
    }

    /** Returns a code for why a file that looks like a private key cannot be used. */
    static String classifyLoadFailure(byte[] text, Exception cause) {
        if (firstLine(text).startsWith(OPENSSH_HEADER)) {
            int from = skipWhitespace(text);
            String prefix = new String(
                    text, from, Math.min(text.length - from, PUBLIC_SECTION_CHARS), StandardCharsets.ISO_8859_1);
            String base64 = prefix.substring(OPENSSH_HEADER.length()).replaceAll("[^A-Za-z0-9+/]", "");
            String decoded = new String(
                    Base64.getDecoder().decode(base64.substring(0, base64.length() / 4 * 4)),
                    StandardCharsets.ISO_8859_1);
            if (SECURITY_KEY_TYPES.stream().anyMatch(decoded::contains)) {
                return "token";
            }
        }
        // JSch's message for a cipher or key derivation function that needs a library which Hearth does not include.
        return String.valueOf(cause.getMessage()).endsWith("is not available") ? "lock" : "format";
    }

    /**
     * Returns a warning if other users can access the file, because ssh rejects such a key (ssh(1), FILES). Returns
     * empty on file systems without POSIX permissions.
     */
    static Optional<Problem> checkPermissions(String path) {
        try {
            Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(UserPaths.parse(path));
            return permissions.stream().allMatch(OWNER_PERMISSIONS::contains) || isPublicKeyFile(UserPaths.parse(path))
                    ? Optional.empty()
                    : Optional.of(Problem.warning(ProblemCode.SSH_KEY_EXPOSED)
                            .withArg("path", path)
                            .withArg("found", PosixFilePermissions.toString(permissions)));
        } catch (IOException | InvalidPathException | UnsupportedOperationException e) {
            return Optional.empty();
        }
    }

    private static boolean isPublicKeyFile(Path file) throws IOException {
        byte[] text = TextFile.readKey(file);
        try {
            return publicKey(text).isPresent();
        } finally {
            Arrays.fill(text, (byte) 0);
        }
    }

    /**
     * Creates the error for an unusable key file.
     *
     * @param code the reason why the file is unusable, as described in
     *     {@link dev.hearth.port.RemoteHosts#isPassphraseProtected}, or empty for any other read error
     */
    static ProblemException unreadable(String path, String code, @org.jspecify.annotations.Nullable Exception cause) {
        Map<String, String> args = new TreeMap<>(Map.of("path", path));
        if (!code.isEmpty()) {
            args.put("code", code);
        }
        Problem problem = Problem.blocking(ProblemCode.SSH_KEY_UNREADABLE, args);
        return cause == null
                ? problem.asException()
                : new ProblemException(problem.withDetail(cause.toString()), cause);
    }
}

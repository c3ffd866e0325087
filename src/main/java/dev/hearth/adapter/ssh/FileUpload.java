// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import dev.hearth.adapter.TransferWatchdog;
import dev.hearth.domain.checksum.Sha256;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.port.CommandResult;
import dev.hearth.port.RemoteCommand;
import dev.hearth.port.StreamSource;
import dev.hearth.port.TransferListener;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Uploads a file with one command that runs as root. The command checks free space, writes to a temporary file next to
 * the target, syncs it, verifies its checksum and renames it. A failure before the rename leaves the target unchanged.
 */
final class FileUpload {
    private static final int CHUNK_SIZE = 32 << 10;
    private static final int EXIT_NO_SPACE = 70;
    private static final int EXIT_CHECKSUM_MISMATCH = 71;
    /** The C library's messages for ENOSPC and EDQUOT. */
    private static final Pattern DISK_FULL_MESSAGE = Pattern.compile("No space left on device|[Dd]isk quota exceeded");

    private static final Pattern FREE_SPACE = Pattern.compile("free=(\\d{1,15})\\b");

    /**
     * The arguments are the target ($1), mode ($2), checksum ($3) and size in bytes ($4).
     *
     * <p>{@code sync FILE} is an fsync in coreutils 8.24 and later and in BusyBox; older versions sync everything. It
     * runs while the checksum is computed. OpenSSL is four times as fast as Debian 12's sha256sum because it uses the
     * CPU's SHA instructions.
     *
     * <p>A temporary file left by a power failure is removed by the next upload once it is an hour old.
     */
    private static final String RECEIVE_SCRIPT = """
            target=$1 mode=$2 sum=$3 size=$4
            case $target in */*) folder=${target%/*} ;; *) exit 72 ;; esac
            name=${target##*/}
            folder=${folder:-/}
            umask 022
            mkdir -p -- "$folder" || exit 73
            if [ -d "$target" ]; then echo "$target is a folder" >&2; exit 74; fi
            find "$folder" -maxdepth 1 -name ".$name.hearth-*" -mmin +60 -exec rm -f -- {} +
            room() { df -Pk -- "$folder" | awk 'NR == 2 { print "free=" $4 }'; }
            free=$(room)
            if [ "${free#free=}" -lt $((size / 1024 + 1)) ]; then echo "$free"; exit 70; fi
            umask 077
            fresh=$(mktemp "$folder/.$name.hearth-XXXXXX") || exit 75
            trap 'rm -f -- "$fresh"' EXIT
            trap 'exit 76' HUP INT TERM PIPE
            cat > "$fresh" || { rm -f -- "$fresh"; room; exit 77; }
            sync "$fresh" 2>/dev/null &
            found=$(openssl dgst -sha256 -r < "$fresh" 2>/dev/null) || found=$(sha256sum < "$fresh") || exit 78
            wait
            if [ "${found%% *}" != "$sum" ]; then echo "found=${found%% *}"; exit 71; fi
            chmod -- "$mode" "$fresh" && chown 0:0 -- "$fresh" || exit 79
            sync "$fresh" || sync
            mv -f -- "$fresh" "$target" || exit 80
            trap - EXIT
            sync "$folder" || sync
            """;

    private final JschRemoteHost host;
    private final Duration timeout;

    FileUpload(JschRemoteHost host, Duration timeout) {
        this.host = host;
        this.timeout = timeout;
    }

    void send(Path source, String target, String mode, String sha256, TransferListener transfer)
            throws ProblemException, InterruptedException {
        long size = size(source);
        CommandResult result;
        try {
            result = transfer(() -> Files.newInputStream(source), size, target, mode, sha256, transfer);
        } catch (UncheckedIOException e) {
            throw unreadable(source.toString(), e);
        }
        if (result.exitCode() == EXIT_CHECKSUM_MISMATCH && !isSourceIntact(source, sha256)) {
            throw Problem.blocking(ProblemCode.UPLOAD_SOURCE_DAMAGED)
                    .withArg("path", source)
                    .withDetail(result.stdout().strip())
                    .asException();
        }
        requireSuccess(result, target, size);
    }

    void send(StreamSource source, long size, String target, String mode, String sha256, TransferListener transfer)
            throws ProblemException, InterruptedException {
        try {
            requireSuccess(transfer(source, size, target, mode, sha256, transfer), target, size);
        } catch (UncheckedIOException e) {
            throw unreadable(target.substring(target.lastIndexOf('/') + 1), e);
        }
    }

    private CommandResult transfer(
            StreamSource source, long size, String target, String mode, String sha256, TransferListener transfer)
            throws ProblemException, InterruptedException {
        RemoteCommand command = RemoteCommand.script(
                        "upload", RECEIVE_SCRIPT, target, mode, sha256.toLowerCase(Locale.ROOT), Long.toString(size))
                .asRoot()
                .withTimeout(timeout);
        Problem stalled = Problem.blocking(
                ProblemCode.UPLOAD_STALLED, Map.of("host", host.access().host(), "path", target));
        try (TransferWatchdog watchdog = TransferWatchdog.start(transfer, stalled, TransferWatchdog.STALL_AFTER)) {
            return host.run(command, stdin -> stream(source, size, stdin, watchdog));
        }
    }

    private void requireSuccess(CommandResult result, String target, long size) throws ProblemException {
        if (!result.isSuccess()) {
            throw toProblem(result, target, size).asException();
        }
    }

    private static void stream(StreamSource source, long size, OutputStream stdin, TransferListener transfer)
            throws IOException {
        byte[] chunk = new byte[CHUNK_SIZE];
        long sentBytes = 0;
        transfer.onProgress(0, size);
        try (InputStream in = source.open()) {
            for (int count = in.read(chunk); count > 0; count = in.read(chunk)) {
                stdin.write(chunk, 0, count);
                sentBytes += count;
                transfer.onProgress(sentBytes, size);
            }
        }
        stdin.flush();
    }

    /**
     * Rehashes the local file and returns whether it matches. If it is corrupt, its modification time is updated. The
     * download cache trusts a large file by its size and modification time, so this makes the cache verify the file and
     * download it again.
     */
    private static boolean isSourceIntact(Path source, String sha256) throws ProblemException {
        MessageDigest digest = Sha256.newDigest();
        try (InputStream in = new DigestInputStream(Files.newInputStream(source), digest)) {
            in.transferTo(OutputStream.nullOutputStream());
            boolean intact = HexFormat.of().formatHex(digest.digest()).equalsIgnoreCase(sha256);
            if (!intact) {
                Files.setLastModifiedTime(source, FileTime.from(Instant.now()));
            }
            return intact;
        } catch (IOException e) {
            throw unreadable(source.toString(), e);
        }
    }

    private Problem toProblem(CommandResult result, String target, long size) {
        String hostName = host.access().host();
        if (result.exitCode() == EXIT_CHECKSUM_MISMATCH) {
            return Problem.blocking(ProblemCode.UPLOAD_CORRUPT, Map.of("host", hostName, "path", target))
                    .withDetail(result.stdout().strip())
                    .withRetry(RetryHint.SOON);
        }
        if (result.exitCode() == EXIT_NO_SPACE
                || DISK_FULL_MESSAGE.matcher(result.stderr()).find()) {
            Matcher free = FREE_SPACE.matcher(result.stdout());
            String freeSpace = free.find() ? formatMebibytes(Long.parseLong(free.group(1)) * 1024) : "?";
            return Problem.blocking(ProblemCode.DISK_FULL)
                    .withArg("host", hostName)
                    .withArg("path", target)
                    .withArg("needed", formatMebibytes(size))
                    .withArg("free", freeSpace)
                    .withDetail(result.stderr().strip());
        }
        return Problem.blocking(
                        ProblemCode.COMMAND_FAILED,
                        Map.of("host", hostName, "command", "upload", "code", Integer.toString(result.exitCode())))
                .withDetail(result.stderr().strip());
    }

    private static String formatMebibytes(long bytes) {
        return String.format(Locale.ROOT, "%.1f MiB", bytes / 1048576.0);
    }

    private static long size(Path source) throws ProblemException {
        try {
            return Files.size(source);
        } catch (IOException e) {
            throw unreadable(source.toString(), e);
        }
    }

    private static ProblemException unreadable(String source, Exception e) {
        return Problem.blocking(ProblemCode.UPLOAD_SOURCE_UNREADABLE, Map.of("path", source))
                .withDetail(e.toString())
                .asException(e);
    }
}

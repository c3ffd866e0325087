// SPDX-License-Identifier: Apache-2.0
package dev.hearth.support;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/**
 * Replaces files so that a crash leaves either the old or the new content. The data is written next to the target,
 * synced and renamed over it, and then the directory is synced. POSIX makes the rename atomic, and the directory fsync
 * makes it durable.
 */
public final class AtomicFile {
    public static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> OWNER_ONLY_DIRECTORY = PosixFilePermissions.fromString("rwx------");

    private static final Duration STALE_AFTER = Duration.ofMinutes(10);

    private AtomicFile() {}

    /**
     * Replaces a file, following symbolic links. A new file is accessible only to its owner, and an existing file keeps
     * its permissions.
     */
    public static void replace(Path file, byte[] content) throws IOException {
        replace(file, content, temporary -> {});
    }

    /** A callback that runs after the temporary file is written and before it is renamed. */
    @FunctionalInterface
    public interface BeforeMoveHook {
        void onWritten(Path temporary) throws IOException;
    }

    public static void replace(Path file, byte[] content, BeforeMoveHook hook) throws IOException {
        AtomicFile.<RuntimeException>replaceStreaming(file, out -> out.write(content), hook);
    }

    /** Writes a file's new content. If it throws, the old content is kept. */
    @FunctionalInterface
    public interface ContentWriter<E extends Exception> {
        void writeTo(OutputStream out) throws IOException, E;
    }

    /** Like {@link #replace}, for content that does not fit in memory. The writer may close its stream. */
    public static <E extends Exception> void replaceStreaming(Path file, ContentWriter<E> content, BeforeMoveHook hook)
            throws IOException, E {
        Path target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
        Path folder = target.getParent();
        if (folder == null) {
            throw new IOException(file + " is no file");
        }
        createPrivateDirectories(folder);
        deleteStaleTempFiles(folder, "." + target.getFileName() + ".");
        Path temporary =
                Files.createTempFile(folder, "." + target.getFileName() + ".", ".tmp", ownerOnlyAttributes(folder));
        try {
            if (!isPosix(folder)) {
                WindowsAcl.restrictToOwner(temporary);
            }
            try (OutputStream out = Files.newOutputStream(temporary)) {
                content.writeTo(out);
            }
            try (FileChannel channel = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
            if (Files.exists(target)) {
                copyPermissions(target, temporary);
            }
            hook.onWritten(temporary);
            move(temporary, target);
        } finally {
            Files.deleteIfExists(temporary);
        }
        syncDirectory(folder);
    }

    public static void restrictToOwner(Path file) throws IOException {
        if (isPosix(file)) {
            Files.setPosixFilePermissions(file, OWNER_ONLY);
        } else {
            WindowsAcl.restrictToOwner(file);
        }
    }

    private static void copyPermissions(Path from, Path to) throws IOException {
        if (isPosix(from)) {
            Files.setPosixFilePermissions(to, Files.getPosixFilePermissions(from));
        } else {
            WindowsAcl.copy(from, to);
        }
    }

    /** Creates a directory and any missing parents, accessible only to the owner. */
    public static void createPrivateDirectories(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            return;
        }
        Path parent = folder.toAbsolutePath().getParent();
        if (parent != null) {
            createPrivateDirectories(parent);
        }
        if (isPosix(folder)) {
            Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(OWNER_ONLY_DIRECTORY));
        } else {
            WindowsAcl.restrictToOwner(Files.createDirectories(folder));
        }
    }

    /** Moves a completed file to its target atomically and durably. */
    public static void moveDurably(Path source, Path target) throws IOException {
        try (FileChannel file = FileChannel.open(source, StandardOpenOption.WRITE)) {
            file.force(true);
        }
        move(source, target);
        syncDirectory(target.toAbsolutePath().resolveSibling("."));
    }

    /** Deletes temporary files left by a writer that crashed. */
    private static void deleteStaleTempFiles(Path folder, String prefix) throws IOException {
        try (DirectoryStream<Path> candidates = Files.newDirectoryStream(
                folder,
                entry -> fileName(entry).startsWith(prefix) && fileName(entry).endsWith(".tmp"))) {
            for (Path entry : candidates) {
                // Skip files that another Hearth process may still be writing.
                if (Files.getLastModifiedTime(entry)
                        .toInstant()
                        .isBefore(Instant.now().minus(STALE_AFTER))) {
                    Files.deleteIfExists(entry);
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
    }

    private static String fileName(Path path) {
        return String.valueOf(path.getFileName());
    }

    /**
     * Returns whether the file system supports POSIX permissions. The check avoids querying the mount point, which may
     * be unavailable in a chroot or container.
     */
    public static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private static FileAttribute<?>[] ownerOnlyAttributes(Path folder) {
        return isPosix(folder)
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(OWNER_ONLY)}
                : new FileAttribute<?>[0];
    }

    private static void move(Path from, Path to) throws IOException {
        try {
            FileMover.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (AtomicMoveNotSupportedException e) {
            FileMover.move(from, to, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /**
     * Syncs a directory to disk. Windows cannot open directories, so there the file system's journal has to suffice.
     */
    public static void syncDirectory(Path folder) throws IOException {
        if (isPosix(folder)) {
            try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
                channel.force(true);
            }
        }
    }
}

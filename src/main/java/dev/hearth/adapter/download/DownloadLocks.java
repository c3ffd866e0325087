// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLockInterruptionException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Serializes downloads of the same file across threads and Hearth processes, so that the second caller waits and then
 * finds the file in the cache.
 */
final class DownloadLocks {
    /** A file lock is held by the whole process, so threads need a separate lock. */
    private static final ConcurrentMap<Path, ReentrantLock> LOCKS = new ConcurrentHashMap<>();

    private DownloadLocks() {}

    interface Handle extends AutoCloseable {
        @Override
        void close() throws IOException;
    }

    static Handle acquire(Path lockFile) throws IOException, InterruptedException {
        ReentrantLock threadLock =
                LOCKS.computeIfAbsent(lockFile.toAbsolutePath().normalize(), path -> new ReentrantLock());
        threadLock.lockInterruptibly();
        FileChannel channel = null;
        try {
            channel = FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            channel.lock();
            FileChannel lockedChannel = channel;
            return () -> {
                try {
                    lockedChannel.close();
                } finally {
                    threadLock.unlock();
                }
            };
        } catch (IOException | RuntimeException e) {
            if (channel != null) {
                channel.close();
            }
            threadLock.unlock();
            if (e instanceof FileLockInterruptionException || e instanceof ClosedByInterruptException) {
                Thread.interrupted();
                throw new InterruptedException();
            }
            throw e;
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.execution.Journal;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.support.AtomicFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An append-only journal file of JSON lines, accessible only to its owner. It can hold several runs, but only one may
 * write at a time.
 *
 * <p>A crash or a full disk can leave an unterminated last line. It is skipped when reading and removed when the file
 * is opened for writing.
 *
 * <p>A process loses its POSIX lock on a file when it closes <em>any</em> descriptor of that file. While a journal is
 * open, this process therefore reads it through a descriptor that stays open, and must not open it in any other way.
 */
public final class FileJournal implements Journal, AutoCloseable {
    /** Locks a byte beyond any content, so that the file stays readable on Windows, where locks also block readers. */
    private static final long LOCK_POSITION = Long.MAX_VALUE - 1;

    /**
     * The journals that this process has open, by real path. Its monitor guards opening and closing any journal file.
     */
    private static final Map<Path, FileJournal> OPEN_JOURNALS = new HashMap<>();

    private final Path file;
    private final FileChannel channel;
    /** Not a channel, because interrupting a thread that reads from a channel closes it. */
    private final RandomAccessFile reader;

    private final EventJson json = new EventJson();

    private FileJournal(Path file, FileChannel channel, RandomAccessFile reader) {
        this.file = file;
        this.channel = channel;
        this.reader = reader;
    }

    /**
     * The result of reading a journal.
     *
     * @param entries all readable entries
     * @param unreadableLines the number of complete lines that are corrupt or from a newer version
     * @param truncated whether the last line is unterminated
     */
    public record JournalContents(List<JournalEntry> entries, int unreadableLines, boolean truncated) {
        public JournalContents {
            entries = List.copyOf(entries);
        }
    }

    /**
     * Opens a journal for appending, creating it and its folder if necessary.
     *
     * @throws ProblemException JOURNAL_BUSY if another run has it open, or JOURNAL_UNWRITABLE
     */
    public static FileJournal open(Path file) throws ProblemException {
        synchronized (OPEN_JOURNALS) {
            FileChannel channel = null;
            try {
                if (Files.exists(file) && OPEN_JOURNALS.containsKey(file.toRealPath())) {
                    throw busy(file);
                }
                channel = openChannel(file);
                if (channel.tryLock(LOCK_POSITION, 1, false) == null) {
                    channel.close();
                    throw busy(file);
                }
                long end = endOfLastLine(channel);
                channel.truncate(end).position(end);
                Path realPath = file.toRealPath();
                FileJournal journal = new FileJournal(file, channel, new RandomAccessFile(realPath.toFile(), "r"));
                OPEN_JOURNALS.put(realPath, journal);
                return journal;
            } catch (IOException e) {
                closeQuietly(channel);
                throw unwritable(file, e);
            }
        }
    }

    /**
     * Reads a journal, even while a run is writing to it. A missing journal is empty.
     *
     * @throws ProblemException JOURNAL_UNREADABLE if the file cannot be read at all
     */
    public static JournalContents readContents(Path file) throws ProblemException {
        return readContents(file, line -> true);
    }

    /**
     * Like {@link #readContents}, but skips step progress events, which make up most of a journal and no longer matter.
     */
    public static List<JournalEntry> readHistory(Path file) throws ProblemException {
        return readContents(file, line -> !line.contains("\"event\":\"step-progress\""))
                .entries();
    }

    private static JournalContents readContents(Path file, Predicate<String> lineFilter) throws ProblemException {
        if (!Files.exists(file)) {
            return new JournalContents(List.of(), 0, false);
        }
        try {
            // Decode leniently, so that a corrupt byte invalidates only its line.
            return readContents(new String(readBytes(file), StandardCharsets.UTF_8), lineFilter);
        } catch (IOException e) {
            throw Problem.blocking(ProblemCode.JOURNAL_UNREADABLE)
                    .withArg("path", file)
                    .withDetail(e.toString())
                    .asException(e);
        }
    }

    private static JournalContents readContents(String text, Predicate<String> lineFilter) {
        EventJson json = new EventJson();
        List<JournalEntry> entries = new ArrayList<>();
        int unreadableLines = 0;
        int offset = 0;
        for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', offset)) {
            String line = text.substring(offset, end);
            offset = end + 1;
            if (lineFilter.test(line)) {
                Optional<JournalEntry> entry = json.parseEntry(line);
                entry.ifPresent(entries::add);
                unreadableLines += entry.isPresent() ? 0 : 1;
            }
        }
        return new JournalContents(entries, unreadableLines, offset < text.length());
    }

    private static byte[] readBytes(Path file) throws IOException {
        synchronized (OPEN_JOURNALS) {
            FileJournal open = OPEN_JOURNALS.get(file.toRealPath());
            if (open == null) {
                return Files.readAllBytes(file);
            }
            byte[] bytes = new byte[Math.toIntExact(open.reader.length())];
            open.reader.seek(0);
            open.reader.readFully(bytes);
            return bytes;
        }
    }

    @Override
    public void append(List<JournalEntry> entries) throws ProblemException {
        StringBuilder lines = new StringBuilder();
        boolean force = false;
        for (JournalEntry entry : entries) {
            lines.append(json.toLine(entry)).append('\n');
            force |= needsSync(entry.event());
        }
        try {
            ByteBuffer bytes = ByteBuffer.wrap(lines.toString().getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            if (force) {
                channel.force(false);
            }
        } catch (IOException e) {
            throw unwritable(file, e);
        }
    }

    /**
     * Returns whether losing the event in a power failure would lose the record of a change. A probe can simply be
     * repeated.
     */
    private static boolean needsSync(RunEvent event) {
        return switch (event) {
            case RunEvent.StepProbing e -> false;
            case RunEvent.StepSatisfied e -> false;
            case RunEvent.StepWouldAct e -> false;
            case RunEvent.StepUnknown e -> false;
            case RunEvent.StepProgress e -> false;
            case RunEvent.StepVerifying e -> false;
            case RunEvent.StepSkipped e -> false;
            case RunEvent.StepCancelled e -> false;
            case RunEvent.RunStarted e -> true;
            case RunEvent.StepActing e -> true;
            case RunEvent.StepDone e -> true;
            case RunEvent.StepFailed e -> true;
            case RunEvent.CancelRequested e -> true;
            case RunEvent.RunProblem e -> true;
            case RunEvent.RunEnded e -> true;
        };
    }

    @Override
    public List<JournalEntry> read() throws ProblemException {
        return readContents(file).entries();
    }

    /** Releases the journal for the next run. */
    @Override
    public void close() throws ProblemException {
        synchronized (OPEN_JOURNALS) {
            OPEN_JOURNALS.values().remove(this);
            try (reader) {
                channel.close();
            } catch (IOException e) {
                throw unwritable(file, e);
            }
        }
    }

    private static FileChannel openChannel(Path file) throws IOException {
        Path absolute = file.toAbsolutePath();
        Path folder = absolute.getParent();
        if (folder == null) {
            throw new IOException(file + " is not a file");
        }
        AtomicFile.createPrivateDirectories(folder);
        Set<StandardOpenOption> options =
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        boolean created = !Files.exists(absolute);
        FileChannel channel = AtomicFile.isPosix(absolute)
                ? FileChannel.open(absolute, options, PosixFilePermissions.asFileAttribute(AtomicFile.OWNER_ONLY))
                : FileChannel.open(absolute, options);
        if (created) {
            AtomicFile.syncDirectory(folder);
        }
        return channel;
    }

    private static long endOfLastLine(FileChannel channel) throws IOException {
        ByteBuffer lastByte = ByteBuffer.allocate(1);
        long end = channel.size();
        while (end > 0) {
            lastByte.clear();
            channel.read(lastByte, end - 1);
            if (lastByte.get(0) == '\n') {
                return end;
            }
            end--;
        }
        return 0;
    }

    private static void closeQuietly(@Nullable FileChannel channel) {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException e) {
            // Report the original failure instead.
        }
    }

    private static ProblemException busy(Path file) {
        return Problem.blocking(ProblemCode.JOURNAL_BUSY).withArg("path", file).asException();
    }

    private static ProblemException unwritable(Path file, IOException cause) {
        return Problem.blocking(ProblemCode.JOURNAL_UNWRITABLE)
                .withArg("path", file)
                .withDetail(cause.toString())
                .asException(cause);
    }
}

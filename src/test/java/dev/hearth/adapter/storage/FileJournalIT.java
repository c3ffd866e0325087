// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("platform")
class FileJournalIT {
    @TempDir
    Path folder;

    private Path file;
    private final List<JournalEntry> entries = new ArrayList<>();

    @BeforeEach
    void setUp() {
        file = folder.resolve("clusters").resolve("home").resolve("journal.jsonl");
        for (RunEvent event : EventJsonIT.EVENTS) {
            entries.add(new JournalEntry(entries.size() + 1, Instant.parse("2026-11-22T10:00:00Z"), event));
        }
    }

    private void write(List<JournalEntry> batch) throws ProblemException {
        try (FileJournal journal = FileJournal.open(file)) {
            journal.append(batch);
        }
    }

    @Test
    void keepsEntriesInOrderAcrossRuns() throws Exception {
        write(entries);
        write(entries.subList(0, 3));
        List<JournalEntry> all = new ArrayList<>(entries);
        all.addAll(entries.subList(0, 3));
        assertEquals(new FileJournal.JournalContents(all, 0, false), FileJournal.readContents(file));
    }

    @Test
    void historyOmitsProgressEvents() throws Exception {
        write(entries);
        List<JournalEntry> withoutProgress = entries.stream()
                .filter(entry -> !(entry.event() instanceof RunEvent.StepProgress))
                .toList();
        assertEquals(entries.size() - 1, withoutProgress.size());
        assertEquals(withoutProgress, FileJournal.readHistory(file));
    }

    @Test
    void canBeReadWhileOpenForWriting() throws Exception {
        try (FileJournal journal = FileJournal.open(file)) {
            journal.append(entries.subList(0, 2));
            assertEquals(entries.subList(0, 2), journal.read());
            assertEquals(entries.subList(0, 2), FileJournal.readContents(file).entries());
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Checks POSIX permissions")
    void isAccessibleOnlyToOwner() throws Exception {
        write(entries);
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }

    /** Truncates the line at every byte, as a crash or a full disk could. */
    @Test
    void skipsTruncatedLineAndRemovesItBeforeAppending() throws Exception {
        write(entries.subList(0, 3));
        byte[] intact = Files.readAllBytes(file);
        int lastLine = new String(intact, StandardCharsets.UTF_8).lastIndexOf('\n', intact.length - 2) + 1;
        for (int length = lastLine; length < intact.length; length++) {
            Files.write(file, java.util.Arrays.copyOf(intact, length));
            assertEquals(
                    new FileJournal.JournalContents(entries.subList(0, 2), 0, length > lastLine),
                    FileJournal.readContents(file));
            write(entries.subList(2, 4));
            assertEquals(
                    new FileJournal.JournalContents(entries.subList(0, 4), 0, false),
                    FileJournal.readContents(file),
                    "truncated at byte " + length);
        }
    }

    @Test
    void countsAndKeepsUnreadableLines() throws Exception {
        write(entries.subList(0, 1));
        Files.writeString(
                file,
                "{\"seq\":2,\"at\":\"2026-11-22T10:00:00Z\",\"event\":\"of-tomorrow\"}\n\u0000\u0000\n",
                StandardOpenOption.APPEND);
        write(entries.subList(2, 3));
        assertEquals(
                new FileJournal.JournalContents(List.of(entries.get(0), entries.get(2)), 2, false),
                FileJournal.readContents(file));
        assertTrue(Files.readString(file).contains("of-tomorrow"));
    }

    @Test
    void readsMissingFileAsEmpty() throws Exception {
        assertEquals(new FileJournal.JournalContents(List.of(), 0, false), FileJournal.readContents(file));
    }

    @Test
    void allowsOnlyOneWriter() throws Exception {
        try (FileJournal journal = FileJournal.open(file)) {
            journal.append(entries.subList(0, 1));
            ProblemException busy = assertThrows(ProblemException.class, () -> FileJournal.open(file));
            assertEquals(ProblemCode.JOURNAL_BUSY, busy.problem().code());
            journal.append(entries.subList(1, 2));
        }
        write(entries.subList(2, 3));
        assertEquals(entries.subList(0, 3), FileJournal.readContents(file).entries());
    }

    @Test
    void staysLockedAgainstOtherProcessesAfterReadsAndRefusedOpen() throws Exception {
        try (FileJournal journal = FileJournal.open(file)) {
            journal.append(entries);
            assertEquals(entries, journal.read());
            assertEquals(
                    entries,
                    FileJournal.readContents(folder.resolve("clusters/./home/journal.jsonl"))
                            .entries());
            assertThrows(ProblemException.class, () -> FileJournal.open(file));
            assertEquals("JOURNAL_BUSY", openInOtherProcess());
        }
        assertEquals("opened", openInOtherProcess());
    }

    @Test
    void staysOpenAfterInterruptedThreadReadsIt() throws Exception {
        try (FileJournal journal = FileJournal.open(file)) {
            journal.append(entries.subList(0, 1));
            Thread.currentThread().interrupt();
            try {
                assertEquals(entries.subList(0, 1), journal.read());
            } finally {
                assertTrue(Thread.interrupted());
            }
            journal.append(entries.subList(1, 2));
            assertEquals(entries.subList(0, 2), journal.read());
        }
    }

    private String openInOtherProcess() throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        OtherProcess.class.getName(),
                        file.toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor());
        return output;
    }

    /** Tries to open the journal that its argument names, and prints the outcome. */
    static final class OtherProcess {
        private OtherProcess() {}

        public static void main(String[] args) {
            try {
                FileJournal.open(Path.of(args[0])).close();
                System.out.print("opened");
            } catch (ProblemException e) {
                System.out.print(e.problem().code().name());
            }
        }
    }

    @Test
    void reportsInaccessibleFile() throws IOException {
        Files.createDirectories(file);
        assertEquals(
                ProblemCode.JOURNAL_UNWRITABLE,
                assertThrows(ProblemException.class, () -> FileJournal.open(file))
                        .problem()
                        .code());
        assertEquals(
                ProblemCode.JOURNAL_UNREADABLE,
                assertThrows(ProblemException.class, () -> FileJournal.readContents(file))
                        .problem()
                        .code());
    }

    @Test
    void rejectsAppendAfterClose() throws Exception {
        FileJournal journal = FileJournal.open(file);
        journal.close();
        assertEquals(
                ProblemCode.JOURNAL_UNWRITABLE,
                assertThrows(ProblemException.class, () -> journal.append(entries))
                        .problem()
                        .code());
        assertFalse(Files.size(file) > 0);
    }
}

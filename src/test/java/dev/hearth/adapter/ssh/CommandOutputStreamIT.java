// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import static dev.hearth.adapter.ssh.CommandOutputStream.Signal.FINISHED;
import static dev.hearth.adapter.ssh.CommandOutputStream.Signal.PROMPT;
import static dev.hearth.adapter.ssh.CommandOutputStream.Signal.READY;
import static dev.hearth.adapter.ssh.CommandOutputStream.Signal.STARTED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.port.CommandResult;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CommandOutputStreamIT {
    private static final CommandMarkers MARKERS = new CommandMarkers("1");
    private final List<CommandOutputStream.Signal> signals = new ArrayList<>();

    @Test
    void parsesSameResultForEveryChunkSize() {
        byte[] bytes = ("Hello<hearth-ready>Lecture<hearth-sudo-1>again<hearth-sudo-1>"
                        + "<hearth-1>out <hearth-ready> 😀<hearth-1>ä\n<hearth-1>7<hearth-1>goodbye")
                .getBytes(StandardCharsets.UTF_8);
        for (int size = 1; size <= bytes.length; size++) {
            signals.clear();
            CommandOutputStream stream = new CommandOutputStream(MARKERS, 1000, signals::add);
            for (int offset = 0; offset < bytes.length; offset += size) {
                stream.write(bytes, offset, Math.min(size, bytes.length - offset));
            }
            assertEquals(List.of(READY, PROMPT, PROMPT, STARTED, FINISHED), signals);
            assertEquals(Optional.of(new CommandResult(7, "out <hearth-ready> 😀", "ä\n")), stream.result());
        }
    }

    @Test
    void treatsSudoPromptAfterStartAsOutput() {
        CommandOutputStream stream = new CommandOutputStream(MARKERS, 1000, signals::add);
        write(stream, "<hearth-ready><hearth-1><hearth-sudo-1><hearth-1><hearth-1>0<hearth-1>");
        assertEquals(List.of(READY, STARTED, FINISHED), signals);
        assertEquals("<hearth-sudo-1>", stream.result().orElseThrow().stdout());
    }

    @Test
    void hasNoResultWithoutEndMarkerOrNumericExitCode() {
        for (String end : List.of("0", "mail0<hearth-1>")) {
            CommandOutputStream stream = new CommandOutputStream(MARKERS, 1000, signals::add);
            write(stream, "<hearth-ready><hearth-1>out<hearth-1><hearth-1>" + end);
            assertEquals(Optional.empty(), stream.result());
        }
    }

    @Test
    void truncatesOutputAndCountsDroppedBytes() {
        CommandOutputStream stream = new CommandOutputStream(MARKERS, 5, signals::add);
        write(stream, "<hearth-ready><hearth-1>1234567");
        write(stream, "89<hearth-1><hearth-1>0<hearth-1>");
        assertEquals(
                "12345\n[... 4 more bytes]\n", stream.result().orElseThrow().stdout());
    }

    @Test
    void limitsLoginOutputAndKeepsItApartFromSudoOutput() {
        CommandOutputStream stream = new CommandOutputStream(MARKERS, 5, signals::add);
        write(stream, "Welcome! ".repeat(100_000));
        assertFalse(stream.isReady());
        assertTrue(stream.preamble().length() < 20_000);
        write(stream, "<hearth-ready>sudo: no");
        assertEquals("sudo: no", stream.preamble());
    }

    private static void write(CommandOutputStream stream, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        stream.write(bytes, 0, bytes.length);
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import static dev.hearth.adapter.ssh.CommandOutputStream.Signal.ENDED;
import static dev.hearth.adapter.ssh.CommandOutputStream.Signal.PROMPT;
import static dev.hearth.adapter.ssh.CommandOutputStream.Signal.STARTED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommandOutputStreamIT {
    private static final CommandMarkers MARKERS = new CommandMarkers("<start>", "<prompt>");
    private final List<CommandOutputStream.Signal> signals = new ArrayList<>();

    @Test
    void parsesSameResultForEveryChunkSize() {
        byte[] bytes = "Lecture ä<prompt>\nagain<prompt><start>own <start> 😀".getBytes(StandardCharsets.UTF_8);
        for (int size = 1; size <= bytes.length; size++) {
            signals.clear();
            CommandOutputStream stream = new CommandOutputStream(MARKERS, 1000, signals::add);
            for (int offset = 0; offset < bytes.length; offset += size) {
                stream.write(bytes, offset, Math.min(size, bytes.length - offset));
            }
            stream.close();
            assertEquals(List.of(PROMPT, PROMPT, STARTED, ENDED), signals);
            assertEquals("Lecture ä\nagain", stream.preamble());
            assertEquals("own <start> 😀", stream.text());
        }
    }

    @Test
    void treatsSudoPromptAfterStartMarkerAsOutput() {
        CommandOutputStream stream = new CommandOutputStream(MARKERS, 1000, signals::add);
        write(stream, "<start><prompt>");
        assertEquals(List.of(STARTED), signals);
        assertEquals("<prompt>", stream.text());
    }

    @Test
    void truncatesOutputAndCountsDroppedBytes() {
        CommandOutputStream stream = new CommandOutputStream(MARKERS, 5, signals::add);
        write(stream, "<start>1234567");
        write(stream, "89");
        assertEquals("12345\n[... 4 more bytes]\n", stream.text());
    }

    @Test
    void limitsPreambleSize() {
        CommandOutputStream stream = new CommandOutputStream(MARKERS, 5, signals::add);
        for (int i = 0; i < 100_000; i++) {
            write(stream, "Welcome! ");
        }
        assertFalse(stream.hasStarted());
        assertEquals(true, stream.preamble().length() < 20_000);
        write(stream, "<start>x");
        assertEquals("x", stream.text());
    }

    private static void write(CommandOutputStream stream, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        stream.write(bytes, 0, bytes.length);
    }
}

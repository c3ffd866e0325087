// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import org.junit.jupiter.api.Test;

class SanitizingLogLayoutTest {
    /** A cluster that sends ESC ] 52 could otherwise write to the user's clipboard. */
    @Test
    void replacesTerminalControlCharacters() {
        LoggerContext context = new LoggerContext();
        String output = new SanitizingLogLayout(context)
                .doLayout(new LoggingEvent(
                        "",
                        context.getLogger("kube"),
                        Level.WARN,
                        "node \033]52;c;cm0=\007 is\naway",
                        new IllegalStateException("\033[2J"),
                        null));
        assertEquals(-1, output.indexOf('\033'), output);
        assertTrue(output.contains(".]52;c;cm0=. is\naway") && output.contains("IllegalStateException: .[2J"), output);
    }
}

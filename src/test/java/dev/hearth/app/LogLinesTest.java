// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import org.junit.jupiter.api.Test;

class LogLinesTest {
    /** A cluster that says ESC ] 52 would write into the clipboard of whoever looks. */
    @Test
    void nothingThatIsLoggedCommandsTheTerminal() {
        LoggerContext context = new LoggerContext();
        String said = new LogLines(context)
                .doLayout(new LoggingEvent(
                        "",
                        context.getLogger("kube"),
                        Level.WARN,
                        "node \033]52;c;cm0=\007 is\naway",
                        new IllegalStateException("\033[2J"),
                        null));
        assertEquals(-1, said.indexOf('\033'), said);
        assertTrue(said.contains(".]52;c;cm0=. is\naway") && said.contains("IllegalStateException: .[2J"), said);
    }
}

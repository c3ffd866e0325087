// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.bootstrap.JacksonJsonFormat;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.i18n.Texts;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TerminalTest {
    private final StringWriter out = new StringWriter();
    private final PrintWriter writer = new PrintWriter(out);
    private final Terminal terminal =
            new Terminal(writer, writer, Texts.forLocale(Locale.ENGLISH), false, new JacksonJsonFormat());

    @Test
    void replacesControlCharactersInNodeOutput() {
        terminal.printLine("log: \u001b]52;c;cm0=\u0007 and \u009b2J\ta\r\nb");
        assertEquals("log: .]52;c;cm0=. and .2J\ta\nb\n", out.toString());
        terminal.printProblem(Problem.blocking(ProblemCode.UNEXPECTED, Map.of("step", "node1/\u001b[2J", "code", "x"))
                .withDetail("one\u001b[31m\ntwo"));
        assertTrue(out.toString().contains("one.[31m\ntwo\n"), out::toString);
        assertTrue(out.toString().chars().noneMatch(each -> each == 0x1b), out::toString);
    }
}

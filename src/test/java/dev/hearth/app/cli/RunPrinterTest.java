// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.run.Entry;
import dev.hearth.engine.run.Event;
import dev.hearth.text.Texts;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class RunPrinterTest {
    private static final StepId STEP = StepId.of("node2/stop");

    @Test
    void saysInTheUsersLanguageWhatAStepFoundAndDoes() {
        StringWriter out = new StringWriter();
        PrintWriter writer = new PrintWriter(out);
        RunPrinter printer = new RunPrinter(new Terminal(writer, writer, Texts.in(Locale.GERMAN), false));
        List.of(
                        new Event.StepActing(
                                STEP,
                                1,
                                "k3s active (running)",
                                List.of(new Change(Change.Verb.CHANGE, "k3s.service stopped", "node2"))),
                        new Event.StepVerifying(STEP, 9, "pods in argocd", "Node node2 absent", Duration.ofSeconds(12)),
                        new Event.StepDone(STEP, "was stopped", Duration.ofSeconds(14)))
                .forEach(event -> printer.accept(new Entry(1, Instant.EPOCH, event)));
        assertEquals(
                List.of(
                        "Arbeitet k3s active (running): Ändern k3s.service angehalten (node2)",
                        "Prüft nach Pods in argocd: Node node2 fehlt 12.0 s",
                        "Erledigt wurde angehalten 14.0 s"),
                out.toString()
                        .lines()
                        .map(line ->
                                line.replaceAll("^\\S+\\s+node2/stop\\s+", "").replaceAll("\\s+", " "))
                        .toList());
    }
}

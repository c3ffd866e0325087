// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.bootstrap.JacksonJsonFormat;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.i18n.Texts;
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
    void localizesStepEvidenceAndChanges() {
        StringWriter out = new StringWriter();
        PrintWriter writer = new PrintWriter(out);
        RunPrinter printer = new RunPrinter(
                new Terminal(writer, writer, Texts.forLocale(Locale.GERMAN), false, new JacksonJsonFormat()));
        List.of(
                        new RunEvent.StepActing(
                                STEP,
                                1,
                                "k3s active (running)",
                                List.of(new PlannedChange(PlannedChange.Verb.CHANGE, "k3s.service stopped", "node2"))),
                        new RunEvent.StepVerifying(
                                STEP, 9, "pods in argocd", "Node node2 absent", Duration.ofSeconds(12)),
                        new RunEvent.StepDone(STEP, "was stopped", Duration.ofSeconds(14)))
                .forEach(event -> printer.accept(new JournalEntry(1, Instant.EPOCH, event)));
        assertEquals(
                List.of(
                        "Läuft k3s active (running): Ändern k3s.service angehalten (node2)",
                        "Verifiziert Pods in argocd: Node node2 fehlt 12.0 s",
                        "Erledigt wurde angehalten 14.0 s"),
                out.toString()
                        .lines()
                        .map(line ->
                                line.replaceAll("^\\S+\\s+node2/stop\\s+", "").replaceAll("\\s+", " "))
                        .toList());
    }
}

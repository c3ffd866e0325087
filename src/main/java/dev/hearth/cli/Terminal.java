// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.TerminalSanitizer;
import dev.hearth.i18n.ProblemText;
import dev.hearth.i18n.Texts;
import dev.hearth.port.Preflight;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Writes a command's output. */
public final class Terminal {
    /** The option that selects machine-readable output in every command. */
    static final String JSON_OPTION = "--json";

    /** The option that selects {@link OutputStyle#VERBOSE}. */
    static final String VERBOSE_OPTION = "--verbose";

    private final PrintWriter out;
    private final PrintWriter err;
    private final PrintWriter messages;
    private final Texts texts;
    private final boolean json;
    private final JsonFormat jsonFormat;
    private final OutputStyle style;
    private final LiveRegion liveRegion;
    private final Set<Problem> printed = ConcurrentHashMap.newKeySet();

    /** @param json whether standard output is reserved for JSON, in which case messages go to standard error */
    Terminal(PrintWriter out, PrintWriter err, Texts texts, boolean json, JsonFormat jsonFormat) {
        this(out, err, texts, json, jsonFormat, OutputStyle.PLAIN);
    }

    Terminal(PrintWriter out, PrintWriter err, Texts texts, boolean json, JsonFormat jsonFormat, OutputStyle style) {
        this.style = style;
        this.liveRegion = new LiveRegion(out);
        this.jsonFormat = jsonFormat;
        this.out = out;
        this.err = err;
        this.messages = json ? err : out;
        this.texts = texts;
        this.json = json;
    }

    /**
     * Returns a terminal on standard output and standard error, in the user's language.
     *
     * @param args the program arguments
     */
    public static Terminal forCurrentProcess(JsonFormat jsonFormat, String... args) {
        return new Terminal(
                StandardStreams.out(),
                StandardStreams.err(),
                Texts.forLocale(Locale.getDefault()),
                List.of(args).contains(JSON_OPTION),
                jsonFormat);
    }

    /** Returns whether standard output is reserved for JSON. */
    boolean isJson() {
        return json;
    }

    JsonFormat json() {
        return jsonFormat;
    }

    Texts texts() {
        return texts;
    }

    OutputStyle style() {
        return style;
    }

    /** Shows lines that the next call replaces and that any other output removes. */
    synchronized void showLive(List<String> lines) {
        liveRegion.show(lines);
    }

    void printLine(String text) {
        printSanitized(out, text);
        out.flush();
    }

    void printMessage(String key) {
        printMessage(key, Map.of());
    }

    void printMessage(String key, Map<String, ?> values) {
        printText(texts.get(key, values));
    }

    /** Like {@link #printMessage}, for text that is already translated. */
    void printText(String text) {
        printSanitized(messages, text);
        messages.flush();
    }

    /**
     * Prints the automatic fixes that the user can enable in the plan file, with the commands that each would run or
     * the lines that it would write.
     */
    void printRemediations(List<Preflight.RemediationOffer> offers) {
        for (Preflight.RemediationOffer offer : offers) {
            printMessage("cli.remediation", Map.of("id", offer.id(), "node", offer.node()));
            offer.commands().forEach(line -> printMessage("cli.remediation.line", Map.of("line", line)));
        }
    }

    /**
     * Prints a problem in full, including the raw message. CLI-specific wording replaces references to buttons. With
     * {@code --json}, the problem is also printed as an event.
     */
    public void printProblem(Problem problem) {
        printed.add(problem);
        if (json) {
            printLine(jsonFormat.problem(Instant.now(), problem));
        }
        printProblem(
                problem,
                switch (problem.severity()) {
                    case BLOCKING -> "✗";
                    case SHOULD_FIX -> "!";
                    case INFO -> "i";
                });
    }

    /** Prints the suspected cause of a stall. It is marked as a warning, because the step keeps waiting. */
    void printStallCause(Problem cause) {
        printProblem(cause, "!");
    }

    /** Prints a line that introduces the next problem, on the same stream. */
    void printProblemHeading(String text) {
        printSanitized(err, text);
    }

    /** Prints a problem unless one with the same text was printed. JSON output has every problem. */
    void printProblemOnce(Problem problem) {
        ProblemText text = ProblemText.of(problem, texts);
        if (json
                || printed.stream()
                        .noneMatch(earlier -> ProblemText.of(earlier, texts).equals(text))) {
            printProblem(problem);
        }
    }

    private void printProblem(Problem problem, String mark) {
        ProblemText text = ProblemText.of(
                problem.args().containsKey("code") ? problem : problem.withArg("code", "command-line"), texts);
        printSanitized(
                err,
                mark + " " + text.title()
                        + (problem.field() == null
                                ? ""
                                : "  [" + problem.field().path() + "]"));
        printPart("cli.found", text.found());
        if (!text.detail().isEmpty()) {
            printSanitized(err, "      " + text.detail().replace("\n", "\n      "));
        }
        printPart("cli.required", text.required());
        printPart("cli.why", text.why());
        printPart("cli.fix", text.fix());
        err.flush();
    }

    /** Prints a problem that follows from the previous one, in one line. Its JSON event is complete. */
    void printConsequence(Problem problem) {
        if (json) {
            printLine(jsonFormat.problem(Instant.now(), problem));
        }
        printPart("cli.consequence", ProblemText.of(problem, texts).title());
        err.flush();
    }

    private void printPart(String labelKey, String text) {
        if (!text.isEmpty()) {
            printSanitized(err, "    " + texts.get(labelKey) + " " + text);
        }
    }

    /** Replaces control characters, because the text can contain output from nodes and pods. */
    private synchronized void printSanitized(PrintWriter writer, String text) {
        liveRegion.clear();
        writer.println(TerminalSanitizer.sanitize(text));
    }
}

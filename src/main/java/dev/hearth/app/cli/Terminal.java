// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app.cli;

import dev.hearth.adapter.store.EventJson;
import dev.hearth.domain.problem.Printable;
import dev.hearth.domain.problem.Problem;
import dev.hearth.port.Preflight;
import dev.hearth.text.ProblemText;
import dev.hearth.text.Texts;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Where a command speaks to a person. */
public final class Terminal {
    /** For a program, of every command. */
    static final String JSON = "--json";

    private final PrintWriter out;
    private final PrintWriter err;
    private final PrintWriter sentences;
    private final Texts texts;
    private final boolean json;

    /** @param json whether standard output is for a program, which finds no sentences there */
    Terminal(PrintWriter out, PrintWriter err, Texts texts, boolean json) {
        this.out = out;
        this.err = err;
        this.sentences = json ? err : out;
        this.texts = texts;
        this.json = json;
    }

    /**
     * On standard output and error, in the user's language.
     *
     * @param typed what follows the program's name
     */
    public static Terminal ofThisProcess(String... typed) {
        return new Terminal(
                new PrintWriter(System.out, true, Charset.defaultCharset()),
                new PrintWriter(System.err, true, Charset.defaultCharset()),
                Texts.in(Locale.getDefault()),
                List.of(typed).contains(JSON));
    }

    Texts texts() {
        return texts;
    }

    void line(String text) {
        print(out, text);
        out.flush();
    }

    void say(String key, Map<String, String> values) {
        print(sentences, texts.get(key, values));
        sentences.flush();
    }

    /** What Hearth can put right when the plan says so, with the lines that it would run or write. */
    void offers(List<Preflight.Offer> offers) {
        for (Preflight.Offer offer : offers) {
            say("cli.mend", Map.of("id", offer.id(), "node", offer.node()));
            offer.lines().forEach(line -> say("cli.mend.line", Map.of("line", line)));
        }
    }

    /**
     * All four sentences, so that nobody has to look anything up; with words of their own where the window has a button
     * for it. A program finds it among the events.
     */
    public void problem(Problem problem) {
        if (json) {
            line(new EventJson().line(Instant.now(), problem));
        }
        ProblemText text = ProblemText.of(
                problem.args().containsKey("code") ? problem : problem.with("code", "command-line"), texts);
        String mark = switch (problem.severity()) {
            case BLOCKING -> "✗";
            case SHOULD_FIX -> "!";
            case INFO -> "i";
        };
        print(
                err,
                mark + " " + text.title()
                        + (problem.field() == null
                                ? ""
                                : "  [" + problem.field().path() + "]"));
        print(err, "    " + texts.get("cli.found") + " " + text.found());
        print(err, "    " + texts.get("cli.required") + " " + text.required());
        print(err, "    " + texts.get("cli.why") + " " + text.why());
        print(err, "    " + texts.get("cli.fix") + " " + text.fix());
        if (!problem.detail().isBlank() && !text.found().contains(problem.detail())) {
            print(err, "    " + problem.detail().replace("\n", "\n    "));
        }
        err.flush();
    }

    /** Nodes and pods have their words in it. */
    private static void print(PrintWriter to, String text) {
        to.println(Printable.of(text));
    }
}

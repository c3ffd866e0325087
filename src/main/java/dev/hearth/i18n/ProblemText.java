// SPDX-License-Identifier: Apache-2.0
package dev.hearth.i18n;

import dev.hearth.domain.problem.Problem;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The localized texts of a problem.
 *
 * @param title a short summary
 * @param found what was found
 * @param required what is required instead
 * @param why why it matters
 * @param fix what to do
 */
public record ProblemText(String title, String found, String required, String why, String fix) {
    /** The arguments that contain step evidence, unless the problem is about a value entered in a field. */
    private static final List<String> EVIDENCE_ARGS = List.of("answer", "found", "polled");

    /**
     * Renders a problem. Each part may have a variant for the {@code code} argument, such as
     * {@code problem.address-conflict.found.outside-subnet}, or else for the severity, such as
     * {@code problem.preflight-reboot.fix.info}. An argument of the form {@code @key} or {@code @key:name} is replaced
     * by that text, so {@code @owner.node:node1} becomes "node node1".
     */
    public static ProblemText of(Problem problem, Texts texts) {
        Map<String, String> values = new TreeMap<>(problem.args());
        values.replaceAll((name, value) -> TimeArgumentFormat.formatInstant(resolveReference(value, texts)));
        if (problem.field() == null) {
            EVIDENCE_ARGS.forEach(name -> values.computeIfPresent(name, (any, value) -> EvidenceText.of(value, texts)));
        }
        Optional.ofNullable(values.get("seconds"))
                .flatMap(TimeArgumentFormat::formatSeconds)
                .ifPresent(duration -> values.put("span", duration));
        values.put("detail", problem.detail());
        return new ProblemText(
                render("title", problem, values, texts),
                render("found", problem, values, texts),
                render("required", problem, values, texts),
                render("why", problem, values, texts),
                render("fix", problem, values, texts));
    }

    private static String render(String part, Problem problem, Map<String, String> values, Texts texts) {
        String key = "problem." + problem.code().id() + "." + part;
        String resolvedKey = Stream.of(
                        problem.args().getOrDefault("code", ""),
                        problem.severity().id())
                .map(each -> key + "." + each)
                .filter(texts::has)
                .findFirst()
                .orElse(key);
        String sentence = texts.get(resolvedKey, values);
        boolean startsWithReference = problem.args().entrySet().stream()
                .anyMatch(arg ->
                        arg.getValue().startsWith("@") && texts.get(resolvedKey).startsWith("{" + arg.getKey() + "}"));
        return startsWithReference
                ? sentence.substring(0, 1).toUpperCase(Locale.ROOT) + sentence.substring(1)
                : sentence;
    }

    private static String resolveReference(String value, Texts texts) {
        int colon = value.indexOf(':');
        String key = value.startsWith("@") ? value.substring(1, colon < 0 ? value.length() : colon) : "";
        return texts.has(key) ? texts.get(key, Map.of("name", value.substring(colon + 1))) : value;
    }
}

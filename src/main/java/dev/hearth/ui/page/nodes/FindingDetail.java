// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Offer;
import dev.hearth.port.Preflight.Status;
import dev.hearth.text.ProblemText;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.CopyArea;
import dev.hearth.ui.component.Words;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.scene.Node;

/**
 * What a check found and what it requires, why, what to do; and what can be done right here: leave it to Hearth, or
 * accept it.
 */
final class FindingDetail extends Column {
    /** Of lines to copy that are seen without scrolling. */
    private static final int ROWS = 4;

    private final Texts texts;

    /**
     * @param findings of one check with problems that differ in figures alone; what was found is said of each, the rest
     *     once
     * @param ofAll whether no node is without them
     */
    FindingDetail(List<Finding> findings, boolean ofAll, PreflightViewModel model, Texts texts) {
        super(2);
        this.texts = texts;
        List<ProblemText> each = findings.stream()
                .flatMap(finding -> Optional.ofNullable(finding.problem()).stream())
                .map(problem -> ProblemText.of(problem, texts))
                .toList();
        ProblemText text = PreflightViewModel.joined(findings)
                .map(problem -> ProblemText.of(problem, texts))
                .orElse(each.getFirst());
        List<String> said = each.stream().map(ProblemText::found).distinct().toList();
        String found = said.size() == 1
                ? said.getFirst()
                : findings.stream().map(this::foundOn).collect(Collectors.joining("\n"));
        String required = each.stream()
                .map(ProblemText::required)
                .map(Words::sentence)
                .distinct()
                .collect(Collectors.joining(" "));
        getChildren()
                .addAll(
                        Words.of((each.size() == 1 ? Words.sentence(found) : found)
                                + (each.size() == 1 ? " " : "\n")
                                + texts.get("problem.required", Map.of("required", required))),
                        Words.of(text.why(), "h-muted", "h-small"));
        if (!text.fix().isBlank()) {
            getChildren().add(untilMended(Words.of(text.fix(), "h-fix"), findings, model));
        }
        findings.forEach(this::lines);
        List<Offer> offers = findings.stream()
                .flatMap(finding -> finding.offers().stream())
                .distinct()
                .toList();
        if (!offers.isEmpty()) {
            getChildren().add(new MendRows(offers, findings.getFirst().check(), text.title(), model, texts));
        }
        List<Finding> acceptable = findings.stream()
                .filter(finding -> finding.status() == Status.SHOULD_FIX)
                .toList();
        if (!acceptable.isEmpty()) {
            getChildren()
                    .add(untilMended(
                            new AcceptTicks(
                                    acceptable,
                                    ofAll && acceptable.size() == findings.size(),
                                    text.title(),
                                    model,
                                    texts,
                                    finding -> who(finding, texts)),
                            acceptable,
                            model));
        }
        getStyleClass().add("h-finding-detail");
    }

    /** What is left to Hearth asks the user for nothing: neither for a yes nor for a hand. */
    private static Node untilMended(Node row, List<Finding> findings, PreflightViewModel model) {
        row.visibleProperty()
                .bind(model.draftProperty()
                        .map(draft -> !findings.stream().allMatch(finding -> finding.mended(draft.decisions()))));
        row.managedProperty().bind(row.visibleProperty());
        return row;
    }

    /** What its owner has to run there, ready to be copied. */
    private void lines(Finding finding) {
        Optional.ofNullable(finding.problem())
                .filter(problem -> problem.code() == ProblemCode.PREFLIGHT_FIREWALL_BY_HAND)
                .map(Problem::detail)
                .ifPresent(lines -> {
                    CopyArea area = new CopyArea(
                            "lines-" + finding.id().replace('/', '-').replace('.', '-'),
                            texts.get("preflight.lines", Map.of("node", finding.node())),
                            texts);
                    area.show(lines, ROWS);
                    getChildren().add(area);
                });
    }

    /** The node, or the cluster. */
    static String who(Finding finding, Texts texts) {
        return finding.node().isEmpty() ? texts.get("preflight.cluster") : finding.node();
    }

    private String foundOn(Finding finding) {
        String found = Optional.ofNullable(finding.problem())
                .map(problem -> ProblemText.of(problem, texts).found())
                .orElse("");
        return found.contains(finding.node())
                ? found
                : texts.get("preflight.chip", Map.of("node", finding.node(), "word", found));
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.preflight;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.i18n.ProblemText;
import dev.hearth.i18n.Texts;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.RemediationOffer;
import dev.hearth.port.Preflight.Status;
import dev.hearth.ui.control.CopyableTextArea;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ProblemViews;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/**
 * Shows what a check found, what it requires, why, and how to fix it. The user can let Hearth remediate the finding or
 * accept it.
 */
final class FindingDetailPane extends VBox {
    /** The number of command lines visible without scrolling. */
    private static final int VISIBLE_COMMAND_LINES = 4;

    private final Texts texts;

    /**
     * Creates the pane.
     *
     * @param findings findings of one check whose problems differ only in their measured values; every value is shown,
     *     and the common text only once
     * @param affectsAllNodes whether every node is affected
     */
    FindingDetailPane(List<Finding> findings, boolean affectsAllNodes, PreflightViewModel model, Texts texts) {
        super(2);
        this.texts = texts;
        List<ProblemText> problemTexts = findings.stream()
                .flatMap(finding -> Optional.ofNullable(finding.problem()).stream())
                .map(problem -> ProblemText.of(problem, texts))
                .toList();
        ProblemText text = PreflightViewModel.mergedProblem(findings)
                .map(problem -> ProblemText.of(problem, texts))
                .orElse(problemTexts.getFirst());
        List<String> foundTexts =
                problemTexts.stream().map(ProblemText::found).distinct().toList();
        String found = foundTexts.size() == 1
                ? foundTexts.getFirst()
                : findings.stream().map(this::foundText).collect(Collectors.joining("\n"));
        String required = problemTexts.stream()
                .map(ProblemText::required)
                .filter(part -> !part.isEmpty())
                .map(Labels::withFullStop)
                .distinct()
                .collect(Collectors.joining(" "));
        // The commands for a custom firewall get a text area of their own below.
        String detail = findings.stream()
                .flatMap(finding -> Optional.ofNullable(finding.problem()).stream())
                .filter(problem -> problem.code() != ProblemCode.PREFLIGHT_FIREWALL_BY_HAND)
                .map(problem -> ProblemText.of(problem, texts).detail())
                .filter(part -> !part.isEmpty())
                .distinct()
                .collect(Collectors.joining("\n"));
        ProblemText merged = new ProblemText(text.title(), found, detail, required, text.why(), text.fix());
        VBox description = new VBox(2);
        description.getChildren().addAll(ProblemViews.description(merged, texts));
        String copyId = "finding-" + findings.getFirst().id().replace('/', '-').replace('.', '-') + "-copy";
        getChildren().add(ProblemViews.withCopyButton(description, copyId, () -> merged.toPlainText(texts), texts));
        if (!text.fix().isBlank()) {
            getChildren().add(hideWhenRemediated(Labels.wrapping(text.fix(), "h-fix"), findings, model));
        }
        findings.stream()
                .flatMap(finding -> finding.consequencesIn(model.allFindings()).stream())
                .flatMap(consequence -> Optional.ofNullable(consequence.problem()).stream())
                .map(problem -> texts.get(
                        "preflight.consequence",
                        Map.of("title", ProblemText.of(problem, texts).title())))
                .distinct()
                .forEach(line -> getChildren().add(Labels.wrapping(line, "h-small")));
        findings.forEach(this::addManualCommands);
        List<RemediationOffer> offers = findings.stream()
                .flatMap(finding -> finding.offers().stream())
                .distinct()
                .toList();
        if (!offers.isEmpty()) {
            getChildren()
                    .add(new RemediationOfferRows(offers, findings.getFirst().check(), text.title(), model, texts));
        }
        List<Finding> acceptable = findings.stream()
                .filter(finding -> finding.status() == Status.SHOULD_FIX)
                .toList();
        if (!acceptable.isEmpty()) {
            getChildren()
                    .add(hideWhenRemediated(
                            new AcceptFindingCheckBoxes(
                                    acceptable,
                                    affectsAllNodes && acceptable.size() == findings.size(),
                                    text.title(),
                                    model,
                                    texts,
                                    finding -> targetName(finding, texts)),
                            acceptable,
                            model));
        }
        getStyleClass().add("h-finding-detail");
    }

    /**
     * Hides a row while automatic remediation is selected for the findings, because the user then needs neither to
     * accept nor to fix them.
     */
    private static Node hideWhenRemediated(Node row, List<Finding> findings, PreflightViewModel model) {
        row.visibleProperty()
                .bind(model.draftProperty()
                        .map(draft -> !findings.stream()
                                .allMatch(finding -> finding.isRemediationSelected(draft.decisions()))));
        row.managedProperty().bind(row.visibleProperty());
        return row;
    }

    /** Adds the commands that the user must run on the node, ready for copying. */
    private void addManualCommands(Finding finding) {
        Optional.ofNullable(finding.problem())
                .filter(problem -> problem.code() == ProblemCode.PREFLIGHT_FIREWALL_BY_HAND)
                .map(Problem::detail)
                .ifPresent(commands -> {
                    CopyableTextArea area = new CopyableTextArea(
                            "lines-" + finding.id().replace('/', '-').replace('.', '-'),
                            texts.get("preflight.lines", Map.of("node", finding.node())),
                            texts);
                    area.setContent(commands, VISIBLE_COMMAND_LINES);
                    getChildren().add(area);
                });
    }

    /** Returns the name of the finding's node, or the label for the cluster. */
    static String targetName(Finding finding, Texts texts) {
        return finding.node().isEmpty() ? texts.get("preflight.cluster") : finding.node();
    }

    private String foundText(Finding finding) {
        String found = Optional.ofNullable(finding.problem())
                .map(problem -> ProblemText.of(problem, texts).found())
                .orElse("");
        return found.contains(finding.node())
                ? found
                : texts.get("preflight.chip", Map.of("node", finding.node(), "word", found));
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.preflight;

import dev.hearth.domain.cluster.PreflightDecisions;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.Severity;
import dev.hearth.i18n.ProblemText;
import dev.hearth.i18n.Texts;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.RemediationOffer;
import dev.hearth.port.Preflight.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Findings that differ only in their node and measured value, and are therefore shown as one problem.
 *
 * @param findings never empty, and each has a problem
 * @param consequences the findings that follow from these
 */
public record FindingGroup(List<Finding> findings, List<Finding> consequences, Resolution resolution) {
    /** What the user has decided about the findings. */
    public enum Resolution {
        OPEN,
        FIX_SELECTED,
        ACCEPTED
    }

    public FindingGroup {
        findings = List.copyOf(findings);
        consequences = List.copyOf(consequences);
    }

    /** Groups the root causes among the findings, the most severe first. */
    public static List<FindingGroup> of(List<Finding> all, PreflightDecisions decisions) {
        Map<List<Object>, List<Finding>> similar = new LinkedHashMap<>();
        for (Finding finding : all) {
            Problem problem = finding.problem();
            if (problem != null
                    && !finding.followsFromAny(all)
                    && all.stream().noneMatch(cause -> isFixedWith(finding, cause, all, decisions))) {
                List<Object> key = List.of(
                        problem.code(),
                        problem.args().getOrDefault("code", ""),
                        finding.status(),
                        finding.offers().isEmpty(),
                        resolutionOf(finding, decisions));
                similar.computeIfAbsent(key, _ -> new ArrayList<>()).add(finding);
            }
        }
        return similar.values().stream()
                .map(findings -> new FindingGroup(
                        findings,
                        findings.stream()
                                .flatMap(cause -> Stream.concat(
                                        cause.consequencesIn(all).stream(),
                                        all.stream().filter(other -> isFixedWith(other, cause, all, decisions))))
                                .distinct()
                                .toList(),
                        resolutionOf(findings.getFirst(), decisions)))
                .sorted(Comparator.comparing((FindingGroup group) -> group.status() != Status.BLOCKING)
                        .thenComparing(group -> group.status() != Status.SHOULD_FIX))
                .toList();
    }

    /**
     * Returns whether a finding is a symptom that the fix of another one cures, such as a blocked port and the firewall
     * on its node. Once the user decides differently about the two, the symptom is shown on its own again.
     */
    private static boolean isFixedWith(
            Finding symptom, Finding cause, List<Finding> all, PreflightDecisions decisions) {
        return !symptom.check().equals(cause.check())
                && symptom.offers().stream().map(RemediationOffer::id).anyMatch(cause.id()::equals)
                && !cause.followsFromAny(all)
                && resolutionOf(symptom, decisions) == resolutionOf(cause, decisions);
    }

    private static Resolution resolutionOf(Finding finding, PreflightDecisions decisions) {
        if (finding.isRemediationSelected(decisions)) {
            return Resolution.FIX_SELECTED;
        }
        return finding.status() == Status.SHOULD_FIX && finding.isAccepted(decisions)
                ? Resolution.ACCEPTED
                : Resolution.OPEN;
    }

    /** Returns the findings' status, or BLOCKING if a consequence blocks the build. */
    public Status status() {
        return consequences.stream().anyMatch(finding -> finding.status() == Status.BLOCKING)
                ? Status.BLOCKING
                : findings.getFirst().status();
    }

    public Problem problem() {
        Problem problem = Objects.requireNonNull(findings.getFirst().problem());
        return status() == findings.getFirst().status() ? problem : problem.withSeverity(Severity.BLOCKING);
    }

    public List<RemediationOffer> offers() {
        return findings.stream()
                .flatMap(finding -> finding.offers().stream())
                .distinct()
                .toList();
    }

    /** Returns the first finding's id in the form of a control id, such as {@code node1-res-mem}. */
    public String controlId() {
        return findings.getFirst().id().replaceAll("[/.]", "-");
    }

    public List<String> nodes() {
        return findings.stream()
                .map(Finding::node)
                .filter(node -> !node.isEmpty())
                .distinct()
                .toList();
    }

    /** Returns one text that names every node and keeps each measured value and raw message. */
    public ProblemText text(Texts texts) {
        List<ProblemText> each = findings.stream()
                .map(finding -> ProblemText.of(Objects.requireNonNull(finding.problem()), texts))
                .toList();
        List<ProblemText> merged = findings.stream()
                .map(finding -> ProblemText.of(forAllNodes(finding), texts))
                .toList();
        String found = merged.stream().map(ProblemText::found).distinct().count() == 1
                ? merged.getFirst().found()
                : perNode(each, ProblemText::found);
        return new ProblemText(
                title(each.getFirst().title(), merged.getFirst().title(), texts),
                found,
                perNode(each, ProblemText::detail),
                merged.stream().map(ProblemText::required).distinct().collect(Collectors.joining(", ")),
                merged.getFirst().why(),
                merged.getFirst().fix());
    }

    /** A title whose subject is the node has a verb in the singular, so the other nodes are named after it. */
    private String title(String first, String merged, Texts texts) {
        List<String> nodes = nodes();
        String names = String.join(", ", nodes);
        if (nodes.size() > 1 && merged.startsWith(names)) {
            return texts.get(
                    "preflight.title.also",
                    Map.of(
                            "title",
                            nodes.getFirst() + merged.substring(names.length()),
                            "nodes",
                            nodes.subList(1, nodes.size())));
        }
        return nodes.isEmpty() || merged.contains(names)
                ? merged
                : texts.get("preflight.title.on", Map.of("title", first, "nodes", names));
    }

    private Problem forAllNodes(Finding finding) {
        Problem problem = Objects.requireNonNull(finding.problem());
        String names = String.join(", ", nodes());
        if (finding.node().equals(problem.args().get("node"))) {
            problem = problem.withArg("node", names);
        }
        return nodes().size() > 1 && problem.args().containsKey("host") ? problem.withArg("host", names) : problem;
    }

    private String perNode(List<ProblemText> each, Function<ProblemText, String> part) {
        if (each.stream().map(part).distinct().count() == 1) {
            return part.apply(each.getFirst());
        }
        return IntStream.range(0, each.size())
                .filter(index -> !part.apply(each.get(index)).isEmpty())
                .mapToObj(index -> {
                    String text = part.apply(each.get(index));
                    String node = findings.get(index).node();
                    return text.contains(node) ? text : node + ": " + text;
                })
                .collect(Collectors.joining("\n"));
    }
}

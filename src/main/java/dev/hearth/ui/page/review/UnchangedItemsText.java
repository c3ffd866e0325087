// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Remediation;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.page.review.ReviewViewModel.Phase;
import dev.hearth.ui.page.review.ReviewViewModel.State;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Describes what the plan leaves unchanged. */
record UnchangedItemsText(Texts texts) {
    /**
     * Maps the text key of each statement about what stays unchanged to the remediations that would make the statement
     * false.
     */
    private static final Map<String, Set<Remediation>> CONFLICTING_REMEDIATIONS = new LinkedHashMap<>();

    static {
        CONFLICTING_REMEDIATIONS.put("review.untouched.files", Set.of());
        CONFLICTING_REMEDIATIONS.put("review.untouched.restart", Set.of(Remediation.CGROUP));
        CONFLICTING_REMEDIATIONS.put("review.untouched.firewall", Set.of(Remediation.OLD_VIP, Remediation.FIREWALL));
        CONFLICTING_REMEDIATIONS.put("review.untouched.desktop", Set.of());
    }

    /** Returns the lines, starting with the unchanged nodes, which matter most to a user who adds a node. */
    List<String> lines(Optional<ClusterSpec> spec, State state) {
        List<String> lines = new ArrayList<>();
        boolean conclusive =
                state.phase() == Phase.FINISHED && state.dryRun().problems().isEmpty();
        String unchangedNodes = spec.stream()
                .flatMap(clusterSpec -> clusterSpec.nodes().stream())
                .filter(node -> conclusive && state.dryRun().count(node.name()) == 0)
                .map(NodeSpec::name)
                .collect(Collectors.joining(", "));
        if (!unchangedNodes.isEmpty()) {
            lines.add(texts.get("review.untouched.nodes", Map.of("nodes", unchangedNodes)));
        }
        applicableKeys(spec).forEach(key -> lines.add(texts.get(key)));
        return List.copyOf(lines);
    }

    /** Returns the text keys whose statements hold for the spec. */
    static List<String> applicableKeys(Optional<ClusterSpec> spec) {
        return CONFLICTING_REMEDIATIONS.entrySet().stream()
                .filter(line -> spec.stream()
                        .noneMatch(clusterSpec -> line.getValue().stream().anyMatch(clusterSpec::hasRemediation)))
                .map(Map.Entry::getKey)
                .toList();
    }
}

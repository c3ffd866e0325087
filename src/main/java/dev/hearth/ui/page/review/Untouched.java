// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.Mend;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.text.Texts;
import dev.hearth.ui.page.review.ReviewViewModel.Phase;
import dev.hearth.ui.page.review.ReviewViewModel.State;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What stays as it is, whatever else the plan does, in words. */
record Untouched(Texts texts) {
    /** Keys of texts, with what Hearth may be asked to put right that makes each untrue. */
    private static final Map<String, Set<Mend>> ALL = new LinkedHashMap<>();

    static {
        ALL.put("review.untouched.files", Set.of());
        ALL.put("review.untouched.restart", Set.of(Mend.CGROUP));
        ALL.put("review.untouched.firewall", Set.of(Mend.OLD_VIP, Mend.FIREWALL));
        ALL.put("review.untouched.desktop", Set.of());
    }

    /** Nodes that nothing is done on come first: who adds one wants to know that of the others. */
    List<String> of(Optional<ClusterSpec> spec, State state) {
        List<String> lines = new ArrayList<>();
        boolean sure = state.phase() == Phase.LOOKED && state.dry().problems().isEmpty();
        String still = spec.stream()
                .flatMap(planned -> planned.nodes().stream())
                .filter(node -> sure && state.dry().count(node.name()) == 0)
                .map(NodeSpec::name)
                .collect(Collectors.joining(", "));
        if (!still.isEmpty()) {
            lines.add(texts.get("review.untouched.nodes", Map.of("nodes", still)));
        }
        by(spec).forEach(key -> lines.add(texts.get(key)));
        return List.copyOf(lines);
    }

    /** Keys of texts. */
    static List<String> by(Optional<ClusterSpec> spec) {
        return ALL.entrySet().stream()
                .filter(line -> spec.stream()
                        .noneMatch(planned -> line.getValue().stream().anyMatch(planned::mends)))
                .map(Map.Entry::getKey)
                .toList();
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.text.Texts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** As whom Hearth works on each machine, and what that lets it do, in words. */
record Rights(Texts texts) {
    private enum Way {
        /** No sudo is needed. */
        ROOT,
        PASSWORD,
        /** sudo asks for nothing. */
        FREE;

        static Way of(SshAccess access) {
            return access.user().equals("root") ? ROOT : access.sudoPassword() == null ? FREE : PASSWORD;
        }
    }

    private record Kind(String user, Way way) {}

    /** Nodes where it is the same are told together. */
    List<String> of(ClusterSpec spec) {
        Map<Kind, List<String>> kinds = new LinkedHashMap<>();
        for (NodeSpec node : spec.nodes()) {
            kinds.computeIfAbsent(new Kind(node.access().user(), Way.of(node.access())), kind -> new ArrayList<>())
                    .add(node.name());
        }
        List<String> lines = new ArrayList<>();
        kinds.forEach((kind, nodes) -> lines.add(texts.get(
                "review.rights." + kind.way().name().toLowerCase(Locale.ROOT),
                Map.of(
                        "user",
                        kind.user(),
                        "nodes",
                        nodes.size() > 1 && nodes.size() == spec.nodes().size()
                                ? texts.get("review.rights.all", Map.of("count", String.valueOf(nodes.size())))
                                : String.join(", ", nodes)))));
        return List.copyOf(lines);
    }

    /** As whom, in a few words for a node's own heading. */
    String of(NodeSpec node) {
        Way way = Way.of(node.access());
        return texts.get(
                way == Way.ROOT ? "review.rights.as-root" : "review.rights.as-user",
                Map.of("user", node.access().user()));
    }
}

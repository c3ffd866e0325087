// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.domain.problem.FieldPath;
import dev.hearth.ui.draft.MissingInputProblems;
import dev.hearth.ui.wizard.PageId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Missing secrets and the page on which they can be entered.
 *
 * @param field the input field of the first missing secret
 * @param nodes the nodes that cannot be inspected without them; empty for cluster-wide secrets
 */
record MissingSecretsPrompt(PageId page, FieldPath field, List<String> nodes) {
    MissingSecretsPrompt {
        nodes = List.copyOf(nodes);
    }

    static List<MissingSecretsPrompt> of(ClusterStepStates status) {
        Map<PageId, List<String>> pages = new EnumMap<>(PageId.class);
        Map<PageId, FieldPath> fields = new EnumMap<>(PageId.class);
        status.secretProblems().forEach((info, problem) -> {
            FieldPath field = MissingInputProblems.fieldFor(problem, info.node() != null);
            PageId page = PageId.of(field).orElseThrow();
            fields.putIfAbsent(page, field);
            List<String> nodes = pages.computeIfAbsent(page, key -> new ArrayList<>());
            if (info.node() != null && !nodes.contains(info.node())) {
                nodes.add(info.node());
            }
        });
        return pages.entrySet().stream()
                .map(each -> new MissingSecretsPrompt(
                        each.getKey(), Objects.requireNonNull(fields.get(each.getKey())), each.getValue()))
                .toList();
    }
}

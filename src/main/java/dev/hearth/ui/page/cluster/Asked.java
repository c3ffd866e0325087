// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.domain.problem.Field;
import dev.hearth.ui.draft.Withheld;
import dev.hearth.ui.wizard.PageId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Secrets that were not given, and the page where they can be.
 *
 * @param field where the first of them is entered
 * @param nodes those that nobody can look inside without them; none for what is of the whole cluster
 */
record Asked(PageId page, Field field, List<String> nodes) {
    Asked {
        nodes = List.copyOf(nodes);
    }

    static List<Asked> of(Outlook outlook) {
        Map<PageId, List<String>> pages = new EnumMap<>(PageId.class);
        Map<PageId, Field> fields = new EnumMap<>(PageId.class);
        outlook.asked().forEach((info, problem) -> {
            Field field = Withheld.field(problem, info.node() != null);
            PageId page = PageId.of(field).orElseThrow();
            fields.putIfAbsent(page, field);
            List<String> nodes = pages.computeIfAbsent(page, any -> new ArrayList<>());
            if (info.node() != null && !nodes.contains(info.node())) {
                nodes.add(info.node());
            }
        });
        return pages.entrySet().stream()
                .map(each ->
                        new Asked(each.getKey(), Objects.requireNonNull(fields.get(each.getKey())), each.getValue()))
                .toList();
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.changes;

import dev.hearth.engine.plan.Change;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Which changes are looked for.
 *
 * @param place a node's name, {@code cluster} or {@code desktop}; empty for all
 * @param component as {@code k3s}; empty for all
 * @param text words that all stand in what is shown of a change, in any order and in capitals or not; blank for all
 */
public record ChangeFilter(String place, String component, String text) {
    public static final ChangeFilter ALL = new ChangeFilter("", "", "");

    public boolean isAll() {
        return place.isEmpty() && component.isEmpty() && text.isBlank();
    }

    /** For another plan: a place or a component that it has not is not looked for any longer. */
    public ChangeFilter within(Map<String, Map<String, List<Change>>> changes) {
        return new ChangeFilter(
                changes.containsKey(place) ? place : "",
                changes.values().stream().anyMatch(some -> some.containsKey(component)) ? component : "",
                text);
    }

    /** @param changes by place, then by component; what is left keeps its order, and nothing empty is left */
    public Map<String, Map<String, List<Change>>> of(
            Map<String, Map<String, List<Change>>> changes, ChangeWords words) {
        Map<String, Map<String, List<Change>>> found = new LinkedHashMap<>();
        changes.forEach((where, byComponent) -> byComponent.forEach((what, all) -> {
            if ((place.isEmpty() || place.equals(where)) && (component.isEmpty() || component.equals(what))) {
                List<Change> some = all.stream()
                        .filter(change -> text.isBlank()
                                || says(String.join(
                                        " ",
                                        words.place(where),
                                        words.component(what),
                                        words.verb(change.verb()),
                                        words.subject(change))))
                        .toList();
                if (!some.isEmpty()) {
                    found.computeIfAbsent(where, none -> new LinkedHashMap<>()).put(what, some);
                }
            }
        }));
        return found;
    }

    private boolean says(String line) {
        String low = line.toLowerCase(Locale.ROOT);
        return Arrays.stream(text.strip().toLowerCase(Locale.ROOT).split("\\s+"))
                .allMatch(low::contains);
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.dryrun;

import dev.hearth.engine.plan.PlannedChange;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A filter for the list of planned changes.
 *
 * @param target a node name, {@code cluster} or {@code desktop}; empty matches all
 * @param component a component such as {@code k3s}; empty matches all
 * @param text words that must all occur in the displayed text of a change, in any order and ignoring case; blank
 *     matches all
 */
public record ChangeFilter(String target, String component, String text) {
    public static final ChangeFilter ALL = new ChangeFilter("", "", "");

    public boolean matchesAll() {
        return target.isEmpty() && component.isEmpty() && text.isBlank();
    }

    /** Adapts the filter to another plan by dropping a target or component that the plan does not contain. */
    public ChangeFilter restrictTo(Map<String, Map<String, List<PlannedChange>>> changes) {
        return new ChangeFilter(
                changes.containsKey(target) ? target : "",
                changes.values().stream().anyMatch(byComponent -> byComponent.containsKey(component)) ? component : "",
                text);
    }

    /**
     * Returns the matching changes in their original order, without empty groups.
     *
     * @param changes changes by target, then by component
     */
    public Map<String, Map<String, List<PlannedChange>>> apply(
            Map<String, Map<String, List<PlannedChange>>> changes, ChangeLabels labels) {
        Map<String, Map<String, List<PlannedChange>>> result = new LinkedHashMap<>();
        changes.forEach((changeTarget, byComponent) -> byComponent.forEach((changeComponent, all) -> {
            if ((target.isEmpty() || target.equals(changeTarget))
                    && (component.isEmpty() || component.equals(changeComponent))) {
                List<PlannedChange> matching = all.stream()
                        .filter(change -> text.isBlank()
                                || matchesText(String.join(
                                        " ",
                                        labels.target(changeTarget),
                                        labels.component(changeComponent),
                                        labels.verb(change.verb()),
                                        labels.subject(change))))
                        .toList();
                if (!matching.isEmpty()) {
                    result.computeIfAbsent(changeTarget, key -> new LinkedHashMap<>())
                            .put(changeComponent, matching);
                }
            }
        }));
        return result;
    }

    private boolean matchesText(String line) {
        String lowerCase = line.toLowerCase(Locale.ROOT);
        return Arrays.stream(text.strip().toLowerCase(Locale.ROOT).split("\\s+"))
                .allMatch(lowerCase::contains);
    }
}

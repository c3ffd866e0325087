// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.dryrun;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.plan.PlannedChange.Verb;
import dev.hearth.i18n.Texts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangeFilterTest {
    private final ChangeLabels labels = new ChangeLabels(Texts.forLocale(Locale.ENGLISH));

    private static Map<String, Map<String, List<PlannedChange>>> changes() {
        Map<String, Map<String, List<PlannedChange>>> all = new LinkedHashMap<>();
        all.put("desktop", Map.of("downloads", List.of(new PlannedChange(Verb.DOWNLOAD, "k3s (amd64)", "desktop"))));
        for (String node : List.of("node1", "node2")) {
            Map<String, List<PlannedChange>> byComponent = new LinkedHashMap<>();
            byComponent.put("nodes", List.of(new PlannedChange(Verb.WRITE, "/etc/sysctl.d/90-hearth.conf", node)));
            byComponent.put(
                    "k3s",
                    List.of(
                            new PlannedChange(Verb.WRITE, "/etc/rancher/k3s/config.yaml", node),
                            new PlannedChange(Verb.START, "k3s.service", node)));
            all.put(node, byComponent);
        }
        return all;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''|''|''|desktop:1 node1:3 node2:3",
                "''|''|'  '|desktop:1 node1:3 node2:3",
                "node2|''|''|node2:3",
                "''|k3s|''|node1:2 node2:2",
                "node1|nodes|''|node1:1",
                "''|''|k3s|desktop:1 node1:2 node2:2",
                "''|''|WRITE|node1:2 node2:2",
                "''|''|config.yaml write node2|node2:1",
                "''|''|this computer|desktop:1",
                "desktop|k3s|''|''",
                "''|''|no such thing|''"
            })
    void keepsMatchingChangesInOrder(String target, String component, String text, String expected) {
        Map<String, Map<String, List<PlannedChange>>> found =
                new ChangeFilter(target, component, text).apply(changes(), labels);
        assertEquals(
                expected,
                found.keySet().stream()
                        .map(key -> key + ":" + DryRunResult.count(Map.of(key, found.get(key))))
                        .collect(Collectors.joining(" ")));
    }
}

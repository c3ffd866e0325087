// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.Change.Verb;
import dev.hearth.text.Texts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangeFilterTest {
    private final ChangeWords words = new ChangeWords(Texts.in(Locale.ENGLISH));

    private static Map<String, Map<String, List<Change>>> changes() {
        Map<String, Map<String, List<Change>>> all = new LinkedHashMap<>();
        all.put("desktop", Map.of("downloads", List.of(new Change(Verb.DOWNLOAD, "k3s (amd64)", "desktop"))));
        for (String node : List.of("node1", "node2")) {
            Map<String, List<Change>> here = new LinkedHashMap<>();
            here.put("nodes", List.of(new Change(Verb.WRITE, "/etc/sysctl.d/90-hearth.conf", node)));
            here.put(
                    "k3s",
                    List.of(
                            new Change(Verb.WRITE, "/etc/rancher/k3s/config.yaml", node),
                            new Change(Verb.START, "k3s.service", node)));
            all.put(node, here);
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
    void whatIsLookedForIsLeftInItsOrder(String place, String component, String text, String left) {
        Map<String, Map<String, List<Change>>> found = new ChangeFilter(place, component, text).of(changes(), words);
        assertEquals(
                left,
                found.keySet().stream()
                        .map(where -> where + ":" + Dry.count(Map.of(where, found.get(where))))
                        .collect(Collectors.joining(" ")));
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDrafts;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.port.Artifacts.Provenance;
import dev.hearth.text.Texts;
import dev.hearth.ui.changes.Forecast.Span;
import dev.hearth.ui.kit.Samples;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which words are chosen, not how they read. */
class ReviewWordsTest {
    private final Texts texts = Texts.in(Locale.ENGLISH);

    @ParameterizedTest
    @CsvSource({
        "0,0,short",
        "20,60,short",
        "20,61,range 1 2",
        "100,110,about 2",
        "200,600,range 3 10",
        "599,600,about 10",
        "89,90,range 1 2"
    })
    void timesAreToldInMinutes(int least, int most, String told) {
        String[] words = told.split(" ");
        Map<String, String> places = words.length == 3
                ? Map.of("least", words[1], "most", words[2])
                : words.length == 2 ? Map.of("minutes", words[1]) : Map.of();
        assertEquals(
                texts.get("review.time." + words[0], places),
                new HowLong(texts).of(new Span(Duration.ofSeconds(least), Duration.ofSeconds(most))));
    }

    @ParameterizedTest
    @CsvSource({
        "0,0 kB",
        "1,1 kB",
        "41000,41 kB",
        "41001,42 kB",
        "999999,1000 kB",
        "1700000,1.7 MB",
        "71000000,71 MB",
        "1234567890,1235 MB"
    })
    void sizesAreToldInThousands(long bytes, String told) {
        assertEquals(told, SupplyWords.size(bytes));
    }

    @ParameterizedTest
    @CsvSource({
        "PINNED,false,pinned",
        "PINNED,true,pinned.mirror",
        "PUBLISHED,false,published",
        "PUBLISHED,true,published.mirror",
        "FIRST_SEEN,true,first-seen"
    })
    void whatAMirrorServesIsNamedAsTheMirrors(Provenance how, boolean mirrored, String told) {
        assertEquals(texts.get("provenance." + told), new SupplyWords(texts).provenance(how, mirrored));
    }

    @Test
    void nodesWithTheSameLoginAreToldTogether() {
        String all = texts.get("review.rights.all", Map.of("count", "3"));
        assertEquals(
                List.of(texts.get("review.rights.free", Map.of("user", "admin", "nodes", all))),
                rights(new ClusterDraft.Ssh("admin", "", "", "", "none", "")));
        assertEquals(
                List.of(texts.get("review.rights.password", Map.of("user", "admin", "nodes", all))),
                rights(new ClusterDraft.Ssh("admin", "", "", "", "password", "")));
        assertEquals(
                List.of(
                        texts.get("review.rights.free", Map.of("user", "admin", "nodes", "node1, node2")),
                        texts.get("review.rights.root", Map.of("user", "root", "nodes", "node3"))),
                new Rights(texts)
                        .of(spec(Samples.draft()
                                .withNodes(List.of(
                                        Samples.node("node1", "192.168.1.11"),
                                        Samples.node("node2", "192.168.1.12"),
                                        new ClusterDraft.Node(
                                                "node3",
                                                "192.168.1.13",
                                                "",
                                                "server",
                                                "",
                                                new ClusterDraft.Ssh("root", "", "", "", "", "")))))));
    }

    private List<String> rights(ClusterDraft.Ssh ssh) {
        return new Rights(texts).of(spec(Samples.draft().withSsh(ssh)));
    }

    private static ClusterSpec spec(ClusterDraft draft) {
        return Objects.requireNonNull(ClusterDrafts.check(draft).spec());
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.i18n.Texts;
import dev.hearth.port.ArtifactRepository.ChecksumSource;
import dev.hearth.ui.dryrun.DurationEstimate.Range;
import dev.hearth.ui.testing.UiSamples;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which texts are selected, not their wording. */
class ReviewTextsTest {
    private final Texts texts = Texts.forLocale(Locale.ENGLISH);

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
    void formatsDurationsInMinutes(int minSeconds, int maxSeconds, String expected) {
        String[] parts = expected.split(" ", -1);
        Map<String, String> arguments = parts.length == 3
                ? Map.of("least", parts[1], "most", parts[2])
                : parts.length == 2 ? Map.of("minutes", parts[1]) : Map.of();
        assertEquals(
                texts.get("review.time." + parts[0], arguments),
                new DurationEstimateText(texts)
                        .format(new Range(Duration.ofSeconds(minSeconds), Duration.ofSeconds(maxSeconds))));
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
    void formatsSizesInDecimalUnits(long bytes, String expected) {
        assertEquals(expected, DownloadEstimateText.formatSize(bytes));
    }

    @ParameterizedTest
    @CsvSource({
        "PINNED,false,pinned",
        "PINNED,true,pinned.mirror",
        "PUBLISHED,false,published",
        "PUBLISHED,true,published.mirror",
        "FIRST_SEEN,true,first-seen"
    })
    void attributesChecksumsToMirror(ChecksumSource provenance, boolean mirrored, String expected) {
        assertEquals(
                texts.get("provenance." + expected),
                new DownloadEstimateText(texts).provenanceText(provenance, mirrored));
    }

    @Test
    void groupsNodesWithSameLogin() {
        String all = texts.get("review.permissions.all", Map.of("count", "3"));
        assertEquals(
                List.of(texts.get("review.permissions.passwordless", Map.of("user", "admin", "nodes", all))),
                permissions(new ClusterDraft.Ssh("admin", "", "", "", "none", "")));
        assertEquals(
                List.of(texts.get("review.permissions.password", Map.of("user", "admin", "nodes", all))),
                permissions(new ClusterDraft.Ssh("admin", "", "", "", "password", "")));
        assertEquals(
                List.of(
                        texts.get("review.permissions.passwordless", Map.of("user", "admin", "nodes", "node1, node2")),
                        texts.get("review.permissions.root", Map.of("user", "root", "nodes", "node3"))),
                new PermissionsText(texts)
                        .describe(spec(UiSamples.draft()
                                .withNodes(List.of(
                                        UiSamples.node("node1", "192.168.1.11"),
                                        UiSamples.node("node2", "192.168.1.12"),
                                        new ClusterDraft.Node(
                                                "node3",
                                                "192.168.1.13",
                                                "",
                                                "server",
                                                "",
                                                new ClusterDraft.Ssh("root", "", "", "", "", "")))))));
    }

    private List<String> permissions(ClusterDraft.Ssh ssh) {
        return new PermissionsText(texts).describe(spec(UiSamples.draft().withSsh(ssh)));
    }

    private static ClusterSpec spec(ClusterDraft draft) {
        return Objects.requireNonNull(ClusterDraftValidator.validate(draft).spec());
    }
}

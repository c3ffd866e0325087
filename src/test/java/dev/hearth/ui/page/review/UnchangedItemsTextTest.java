// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.PreflightDecisions;
import dev.hearth.ui.testing.UiSamples;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnchangedItemsTextTest {
    @ParameterizedTest
    @CsvSource({
        "node2/res.mem,files restart firewall desktop",
        "node9/old.vip,files restart firewall desktop",
        "node2/old.vip,files restart desktop"
    })
    void omitsStatementsContradictedBySelectedRemediation(String remediation, String lines) {
        ClusterSpec spec = ClusterDraftValidator.validate(
                        UiSamples.draft().withDecisions(new PreflightDecisions(Set.of(), Set.of(remediation))))
                .spec();
        assertEquals(
                lines,
                String.join(
                        " ",
                        UnchangedItemsText.applicableKeys(Optional.ofNullable(spec)).stream()
                                .map(key -> key.replace("review.untouched.", ""))
                                .toList()));
        assertEquals(
                List.of(
                        "review.untouched.files",
                        "review.untouched.restart",
                        "review.untouched.firewall",
                        "review.untouched.desktop"),
                UnchangedItemsText.applicableKeys(Optional.empty()));
    }
}

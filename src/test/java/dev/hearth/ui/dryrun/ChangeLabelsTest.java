// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.dryrun;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.i18n.Texts;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChangeLabelsTest {
    @Test
    void translatesEveryTargetExceptNodeNames() {
        ChangeLabels labels = new ChangeLabels(Texts.forLocale(Locale.ENGLISH));
        assertEquals(
                List.of("On this computer", "In the cluster", "In the Git repository", "node1"),
                Stream.of("desktop", "cluster", "repository", "node1")
                        .map(labels::target)
                        .toList());
    }
}

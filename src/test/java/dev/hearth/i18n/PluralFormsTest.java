// SPDX-License-Identifier: Apache-2.0
package dev.hearth.i18n;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PluralFormsTest {
    private final Texts texts =
            Texts.forLocale(Locale.ENGLISH).withTransform(_ -> "{count} {count|node is|nodes are} ready");

    @ParameterizedTest
    @CsvSource({"0, 0 nodes are ready", "1, 1 node is ready", "2, 2 nodes are ready", "11, 11 nodes are ready"})
    void selectsSingularOnlyForOne(String count, String expected) {
        assertEquals(expected, texts.get("page.network.title", Map.of("count", count)));
    }

    @Test
    void acceptsNumbersAndListsAsValues() {
        assertEquals("1 node is ready", texts.get("page.network.title", Map.of("count", 1L)));
        assertEquals("a, b nodes are ready", texts.get("page.network.title", Map.of("count", List.of("a", "b"))));
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class TxtRecordCodecIT {
    @Test
    void roundTripsQuotedValues() {
        for (String value : new String[] {
            "",
            "one",
            "two words",
            "a \"quote\" and a \\ backslash",
            "\\\\\"",
            "umlaut ä and € and \t",
            "x".repeat(600),
            "ä".repeat(300)
        }) {
            assertEquals(value, TxtRecordCodec.unquote(TxtRecordCodec.quote(value)));
        }
    }

    @Test
    void quotesInMasterFileFormat() {
        assertEquals("\"say \\\"hi\\\"\"", TxtRecordCodec.quote("say \"hi\""));
        assertEquals("\"\\303\\244\"", TxtRecordCodec.quote("ä"));
        assertEquals("\"" + "x".repeat(255) + "\" \"x\"", TxtRecordCodec.quote("x".repeat(256)));
    }

    @Test
    void keepsUnquotedTextAndJoinsQuotedStrings() {
        assertEquals("one \\ two", TxtRecordCodec.unquote("one \\ two"));
        assertEquals("onetwo", TxtRecordCodec.unquote("\"one\" \"two\""));
    }
}

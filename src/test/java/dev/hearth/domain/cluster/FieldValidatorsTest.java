// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FieldValidatorsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "a",
                "0",
                "node1",
                "a-b",
                "a--b",
                "123456789012345678901234567890123456789012345678901234567890123"
            })
    void acceptsValidLabels(String text) {
        assertEquals(Optional.of(text), FieldValidators.label(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "-a",
                "a-",
                "A",
                "a.b",
                "a_b",
                "a b",
                "é",
                "1234567890123456789012345678901234567890123456789012345678901234"
            })
    void rejectsInvalidLabels(String text) {
        assertEquals(Optional.empty(), FieldValidators.label(text));
    }

    @Test
    void limitsHostNameTo253Characters() {
        String longest = ("a".repeat(49) + ".").repeat(5) + "abc";
        assertEquals(253, longest.length());
        assertEquals(Optional.of(longest), FieldValidators.hostName(longest));
        assertEquals(Optional.empty(), FieldValidators.hostName(longest + "d"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a..b", ".a", "a.", "1.2.3", "1.2.3.4.5", "a.1", "12", "a/b", "a:1", "[::1]", "node_1"})
    void rejectsInvalidHosts(String text) {
        assertEquals(Optional.empty(), FieldValidators.host(text));
    }

    @Test
    void acceptsValidHosts() {
        assertEquals(Optional.of("192.168.5.1"), FieldValidators.host("192.168.5.1"));
        assertEquals(Optional.of("pi-1.home.arpa"), FieldValidators.host("Pi-1.Home.arpa"));
        assertEquals(Optional.of("3com.example"), FieldValidators.host("3com.example"));
        assertEquals(Optional.of("a1"), FieldValidators.host("a1"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"http://nas", "https://nas:5000", "https://192.168.5.9/a/b%20c?", "https://nas/k3s/v1.36.3+k3s1/"
            })
    void acceptsHttpUrlsWithoutQuery(String text) {
        assertEquals(text.endsWith("?") ? Optional.empty() : Optional.of(text), FieldValidators.httpUrl(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nas",
                "//nas",
                "http:/nas",
                "http://",
                "http://:80",
                "http://nas:",
                "http://nas:70000",
                "http://a@nas",
                "http://nas/<x>",
                "HTTP//nas",
                "http://1.2.3"
            })
    void rejectsInvalidHttpUrls(String text) {
        assertEquals(Optional.empty(), FieldValidators.httpUrl(text));
    }

    @Test
    void limitsUserAndInterfaceNameLength() {
        assertEquals(Optional.of("a".repeat(64)), FieldValidators.user("a".repeat(64)));
        assertEquals(Optional.empty(), FieldValidators.user("a".repeat(65)));
        assertEquals(Optional.of("a".repeat(15)), FieldValidators.interfaceName("a".repeat(15)));
        assertEquals(Optional.empty(), FieldValidators.interfaceName("a".repeat(16)));
        assertEquals(Optional.empty(), FieldValidators.interfaceName(".."));
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class K3sConfigTest {
    private static final K3sConfig DESIRED = K3sConfig.of("home")
            .with("node-ip", "192.168.5.11")
            .with("disable", List.of("servicelb", "traefik"))
            .with("tls-san", List.of("192.168.5.200", "192.168.5.11"));

    @Test
    void rendersOneKeyPerLine() {
        assertEquals("""
                # hearth-cluster: home
                # Hearth writes this file anew. Settings of your own belong in a file beside it: /etc/rancher/k3s/config.yaml.d/90-own.yaml
                node-ip: "192.168.5.11"
                disable: ["servicelb", "traefik"]
                tls-san: ["192.168.5.200", "192.168.5.11"]
                """, DESIRED.render().revealText());
    }

    @Test
    void roundTripsSpecialCharacters() {
        K3sConfig withSpecialCharacters =
                DESIRED.with("token", "K10ab::server:a\"b\\c").with("node-label", List.of("a=\"b\"", ""));
        assertEquals(
                Optional.of(withSpecialCharacters),
                K3sConfig.parse(withSpecialCharacters.render().revealText()));
    }

    /** Comments never count as drift, whether a file from an older Hearth lacks one or the user has added one. */
    @Test
    void ignoresComments() {
        String text = DESIRED.render().revealText();
        assertEquals(Optional.of(DESIRED), K3sConfig.parse(text.replaceFirst("\n#.*", "")));
        assertEquals(Optional.of(DESIRED), K3sConfig.parse(text + "# mine\n"));
    }

    @Test
    void rejectsFileNotWrittenByHearth() {
        assertEquals(Optional.empty(), K3sConfig.parse("node-ip: 192.168.5.11\n"));
        assertEquals(Optional.empty(), K3sConfig.parse(DESIRED.render().revealText() + "write-kubeconfig-mode: 644\n"));
        assertEquals(Optional.empty(), K3sConfig.parse(""));
    }

    @Test
    void allowsExtraSans() {
        K3sConfig found = DESIRED.with("tls-san", List.of("192.168.5.200", "192.168.5.11", "192.168.5.14"));
        assertEquals(List.of(), found.differences(DESIRED));
        assertEquals(List.of("tls-san"), DESIRED.differences(found));
    }

    @Test
    void reportsDifferenceInAnyOtherKey() {
        assertEquals(List.of("node-ip"), DESIRED.with("node-ip", "192.168.5.12").differences(DESIRED));
        assertEquals(List.of("extra"), DESIRED.with("extra", "1").differences(DESIRED));
        assertEquals(List.of("extra"), DESIRED.differences(DESIRED.with("extra", List.of("1"))));
        assertEquals(
                List.of("hearth-cluster"),
                new K3sConfig("other", DESIRED.values(), DESIRED.lists()).differences(DESIRED));
    }

    @Test
    void rejectsNewlineInValue() {
        assertThrows(
                IllegalArgumentException.class,
                () -> DESIRED.with("token", "x\nserver: evil").render());
    }

    @Test
    void toStringOmitsToken() {
        assertFalse(DESIRED.with("token", "canary-token").toString().contains("canary"));
    }
}

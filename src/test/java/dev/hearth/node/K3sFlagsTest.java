// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class K3sFlagsTest {
    @Test
    void readsComponentArgumentsThatStartWithDashes() {
        assertEquals(
                Map.of(
                        "kubelet-arg",
                        List.of("--max-pods=250", "--v=2", "--enable-server", "a=b"),
                        "debug",
                        List.of("true")),
                K3sFlags.ofAnnotation("""
                        ["server","--kubelet-arg","--max-pods=250","--kubelet-arg","--v","2",
                         "--kubelet-arg","--enable-server","--kubelet-arg","a=b","--debug"]""").values());
    }

    @Test
    void doesNotTakeShortFlagAsValue() {
        assertEquals(
                Map.of("secrets-encryption", List.of("true"), "t", List.of("********")),
                K3sFlags.ofArguments(List.of("server", "--secrets-encryption", "-t", "********"))
                        .values());
    }

    @Test
    void decodesEscapesThatGoWrites() {
        assertEquals(
                Map.of("kubelet-arg", List.of("eviction-hard=memory.available<1Gi,\"$1\"")),
                K3sFlags.ofAnnotation("[\"--kubelet-arg\",\"eviction-hard=memory.available\\u003c1Gi,\\\"$1\\\"\"]")
                        .values());
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.problem;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class StackTraceFingerprintTest {
    private static RuntimeException createAtFirstSite(String message) {
        return new IllegalStateException(message);
    }

    private static RuntimeException createAtSecondSite(String message) {
        return new IllegalStateException(message);
    }

    private static Throwable withStackTrace(Throwable thrown, StackTraceElement... frames) {
        thrown.setStackTrace(frames);
        return thrown;
    }

    @Test
    void usesUnambiguousCharacters() {
        assertTrue(StackTraceFingerprint.of(createAtFirstSite("x"))
                .matches("[0-9A-HJKMNP-TV-Z]{4}-[0-9A-HJKMNP-TV-Z]{4}"));
    }

    @Test
    void ignoresMessageAndLineNumber() {
        String first = StackTraceFingerprint.of(createAtFirstSite("192.168.5.17"));
        String second = StackTraceFingerprint.of(createAtFirstSite("192.168.5.18"));
        assertEquals(first, second);
    }

    @Test
    void changesWithThrowingMethodExceptionTypeOrCause() {
        assertNotEquals(
                StackTraceFingerprint.of(createAtFirstSite("x")), StackTraceFingerprint.of(createAtSecondSite("x")));
        StackTraceElement frame = new StackTraceElement("dev.hearth.A", "b", "A.java", 1);
        String plain = StackTraceFingerprint.of(withStackTrace(new IllegalStateException(), frame));
        assertNotEquals(plain, StackTraceFingerprint.of(withStackTrace(new IllegalArgumentException(), frame)));
        assertNotEquals(
                plain,
                StackTraceFingerprint.of(withStackTrace(
                        new IllegalStateException(withStackTrace(new IllegalArgumentException(), frame)), frame)));
    }

    @Test
    void doesNotDependOnGeneratedNames() {
        assertEquals(
                StackTraceFingerprint.of(withStackTrace(
                        new Error(),
                        new StackTraceElement("dev.hearth.A", "lambda$run$0", null, 1),
                        new StackTraceElement("dev.hearth.A$$Lambda/0x00007f1", "run", null, 1))),
                StackTraceFingerprint.of(withStackTrace(
                        new Error(),
                        new StackTraceElement("dev.hearth.A", "lambda$run$7", null, 9),
                        new StackTraceElement("dev.hearth.A$$Lambda/0x0000aa2", "run", null, 1))));
    }

    @Test
    void handlesCyclicCauses() {
        Exception first = new Exception("first");
        first.initCause(new Exception("second", first));
        assertTrue(StackTraceFingerprint.of(first).contains("-"));
    }
}

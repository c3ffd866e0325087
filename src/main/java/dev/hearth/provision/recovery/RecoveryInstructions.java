// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.recovery;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;

/** Renders the recovery kit's README, which explains how to use the kit. */
final class RecoveryInstructions {
    private static final String TEMPLATE = "/dev/hearth/texts/recovery-kit.txt";

    private RecoveryInstructions() {}

    /**
     * Fills in the template.
     *
     * @param placeholders the values, by the names that appear in braces
     */
    static String render(Map<String, String> placeholders) {
        try (InputStream in = Objects.requireNonNull(RecoveryInstructions.class.getResourceAsStream(TEMPLATE))) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            for (Map.Entry<String, String> placeholder : placeholders.entrySet()) {
                text = text.replace("{" + placeholder.getKey() + "}", placeholder.getValue());
            }
            return text;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

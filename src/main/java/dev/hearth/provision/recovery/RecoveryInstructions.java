// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.recovery;

import dev.hearth.domain.platform.RecoverySpec;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Pattern;

/** The recovery kit's README, which explains how to use the kit. */
record RecoveryInstructions(String cluster, String fileName, String backupLocation) {
    private static final String TEMPLATE_DIRECTORY = "/dev/hearth/texts/";

    static RecoveryInstructions of(String cluster, RecoverySpec recovery) {
        return new RecoveryInstructions(
                cluster,
                String.valueOf(Path.of(recovery.file()).getFileName()),
                Objects.requireNonNullElse(recovery.backupLocation(), "?"));
    }

    String render() {
        return fill("recovery-kit.txt");
    }

    /**
     * Returns whether a stored README names this cluster, file and backup location. Its wording is ignored, because a
     * rewritten kit would have to be copied to its backup location again.
     */
    boolean matches(String stored) {
        String header = "[^\n]* " + Pattern.quote(cluster) + "\n[^:\n]*: " + Pattern.quote(backupLocation) + "\n";
        return Pattern.compile(header).matcher(stored).lookingAt() && stored.contains("kit.zip " + fileName + "\n");
    }

    /**
     * Returns the text that represents the README in the key of a cached kit verification. Its template is never shown
     * and must not be edited: a different key would make a dry run ask for the passphrase of a verified kit.
     */
    String cacheKeyText() {
        return fill("recovery-kit-cache-key.txt");
    }

    private String fill(String template) {
        try (InputStream in =
                Objects.requireNonNull(RecoveryInstructions.class.getResourceAsStream(TEMPLATE_DIRECTORY + template))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("{cluster}", cluster)
                    .replace("{file}", fileName)
                    .replace("{kept}", backupLocation);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

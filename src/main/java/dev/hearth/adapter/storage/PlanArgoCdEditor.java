// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import dev.hearth.domain.cluster.ClusterDraft;
import java.util.List;
import java.util.Optional;

/** Edits the Argo CD settings in a plan file's text, so that everything else stays as the user wrote it. */
final class PlanArgoCdEditor {
    private PlanArgoCdEditor() {}

    /**
     * Turns on high availability.
     *
     * @return the edited text, or empty if it would not parse to the expected draft
     */
    static Optional<String> enableHighAvailability(String text) throws YamlReadException {
        ClusterDraft before = PlanFileReader.read(YamlTree.parse(text)).draft();
        ClusterDraft expected = before.withPlatform(before.platform().withHighAvailability("yes"));
        for (String edited : List.of(
                text.replaceFirst("(high-availability: *)[\"']?(no|false)\\b[\"']?", "$1yes"),
                text + (text.endsWith("\n") ? "" : "\n") + "argo-cd: {high-availability: yes}\n")) {
            if (parsesTo(edited, expected)) {
                return Optional.of(edited);
            }
        }
        return Optional.empty();
    }

    private static boolean parsesTo(String text, ClusterDraft expected) {
        try {
            return PlanFileReader.read(YamlTree.parse(text)).draft().equals(expected);
        } catch (YamlReadException e) {
            return false;
        }
    }
}

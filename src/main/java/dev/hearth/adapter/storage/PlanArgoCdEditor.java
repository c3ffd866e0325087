// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import dev.hearth.adapter.YamlTree;
import java.util.List;

/** Edits the Argo CD settings in a plan file's text, so that everything else stays as the user wrote it. */
final class PlanArgoCdEditor {
    private PlanArgoCdEditor() {}

    /** Returns the possible edits that turn on high availability. The caller uses the first one that does. */
    static List<String> enableHighAvailability(String text) {
        return List.of(
                text.replaceFirst("(high-availability: *)[\"']?(no|false)\\b[\"']?", "$1yes"),
                YamlTree.withoutEndMarkers(text).stripTrailing() + "\nargo-cd: {high-availability: yes}\n");
    }
}

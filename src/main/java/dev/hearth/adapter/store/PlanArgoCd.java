// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.store;

import dev.hearth.domain.cluster.ClusterDraft;
import java.util.List;
import java.util.Optional;

/** How Argo CD is installed, changed in the text of a plan file, so that all else stays as people wrote it. */
final class PlanArgoCd {
    private PlanArgoCd() {}

    /** @return empty when it would not read back as it should */
    static Optional<String> highlyAvailable(String text) throws YamlFault {
        ClusterDraft before = PlanReader.read(YamlTree.parse(text)).draft();
        ClusterDraft wanted = before.withPlatform(before.platform().withHighAvailability("yes"));
        for (String edited : List.of(
                text.replaceFirst("(high-availability: *)[\"']?(no|false)\\b[\"']?", "$1yes"),
                text + (text.endsWith("\n") ? "" : "\n") + "argo-cd: {high-availability: yes}\n")) {
            if (reads(edited, wanted)) {
                return Optional.of(edited);
            }
        }
        return Optional.empty();
    }

    private static boolean reads(String text, ClusterDraft wanted) {
        try {
            return PlanReader.read(YamlTree.parse(text)).draft().equals(wanted);
        } catch (YamlFault e) {
            return false;
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.git;

import dev.hearth.domain.cluster.ClusterDraft.Git;
import dev.hearth.domain.message.EnumIds;

/** The kind of Git repository. */
enum RepositoryKind {
    NONE,
    SSH,
    HTTPS,
    FOLDER;

    String id() {
        return EnumIds.of(this);
    }

    /** Returns the kind named in the draft. If there is none, infers it from the location, as for plan files. */
    static RepositoryKind of(Git git) {
        String location = git.location().strip();
        return switch (git.kind().strip()) {
            case "ssh" -> SSH;
            case "https" -> HTTPS;
            case "folder" -> FOLDER;
            case "" ->
                location.isEmpty()
                        ? NONE
                        : location.startsWith("ssh://") || location.matches("[^/\\s]+@[^/\\s]+:.*")
                                ? SSH
                                : location.contains("://") ? HTTPS : FOLDER;
            default -> NONE;
        };
    }
}

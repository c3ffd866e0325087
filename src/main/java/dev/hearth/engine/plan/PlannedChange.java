// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.plan;

import dev.hearth.domain.message.LocalizableMessage;
import java.util.List;

/**
 * A change that a step will make, as shown on the Review page.
 *
 * @param verb the kind of change
 * @param subject the path, unit or Kubernetes object that is changed
 * @param target a node name, {@code cluster}, {@code repository} or {@code desktop}
 * @param affectsAllNodes whether the change restarts pods on nodes that are not themselves changed
 */
public record PlannedChange(Verb verb, LocalizableMessage subject, String target, boolean affectsAllNodes) {
    public PlannedChange(Verb verb, LocalizableMessage subject, String target) {
        this(verb, subject, target, false);
    }

    /** Creates a change whose subject is a plain name, path or command, which is not translated. */
    public PlannedChange(Verb verb, String name, String target) {
        this(verb, LocalizableMessage.verbatim(name), target);
    }

    /** The kind of change. The labels are in the text bundles under {@code verb.*}. */
    public enum Verb {
        DOWNLOAD,
        UPLOAD,
        WRITE,
        CREATE,
        CHANGE,
        /** Allows network traffic to a machine, without stopping or restarting anything. */
        OPEN,
        INSTALL,
        START,
        RESTART,
        JOIN,
        REMOVE
    }

    /**
     * Returns whether the changes involve more than downloads to this computer. An empty list counts as significant,
     * because a step that declares no changes could change anything.
     */
    public static boolean isSignificant(List<PlannedChange> changes) {
        return changes.isEmpty()
                || changes.stream()
                        .anyMatch(change -> !change.target().equals("desktop") || change.verb() != Verb.DOWNLOAD);
    }
}

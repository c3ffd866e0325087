// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.plan;

import java.util.List;

/**
 * One change that a step will make, as Review shows it.
 *
 * @param verb what is done
 * @param subject to what: a path, a unit, a Kubernetes object
 * @param place where: a node's name, {@code cluster}, {@code repository} or {@code desktop}
 */
public record Change(Verb verb, String subject, String place) {
    /** The text of each is in the bundles under {@code verb.*}. */
    public enum Verb {
        DOWNLOAD,
        UPLOAD,
        WRITE,
        CREATE,
        CHANGE,
        /** A way into a machine: nothing that is there ends or starts again for it. */
        OPEN,
        INSTALL,
        START,
        RESTART,
        JOIN,
        REMOVE
    }

    /** Whether pods end and start again for it on nodes that are not changed themselves. */
    public boolean everywhere() {
        return verb == Verb.CHANGE && subject.startsWith("DaemonSet ");
    }

    /**
     * Whether a step that says this of itself does more than to download something to this computer; one that says
     * nothing may do anything.
     */
    public static boolean matter(List<Change> said) {
        return said.isEmpty()
                || said.stream()
                        .anyMatch(change -> !change.place().equals("desktop") || change.verb() != Verb.DOWNLOAD);
    }
}

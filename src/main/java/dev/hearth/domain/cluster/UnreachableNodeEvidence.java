// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.cluster;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The step evidence for a node that was removed while unreachable. k3s is still installed on such a node and rejoins
 * the cluster when the machine is powered on, so clients must warn the user.
 */
public final class UnreachableNodeEvidence {
    private static final String SUFFIX = " not reachable, k3s still on its disk";
    private static final Pattern EVIDENCE = Pattern.compile("(\\S+)" + SUFFIX);

    private UnreachableNodeEvidence() {}

    public static String format(String node) {
        return node + SUFFIX;
    }

    /** Returns the node name, or empty if the evidence is about something else. */
    public static Optional<String> parseNodeName(String evidence) {
        return Optional.of(EVIDENCE.matcher(evidence)).filter(Matcher::matches).map(match -> match.group(1));
    }
}

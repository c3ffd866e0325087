// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.cluster;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a run leaves as evidence of a node that left its cluster while nobody could reach it: k3s is on its disk still,
 * and joins again by itself when the machine is switched on. Whoever reads the run says so.
 */
public final class Unreached {
    private static final String LEFT = " not reachable, k3s still on its disk";
    private static final Pattern EVIDENCE = Pattern.compile("(\\S+)" + LEFT);

    private Unreached() {}

    public static String evidence(String node) {
        return node + LEFT;
    }

    /** The node's name; empty when the evidence is of something else. */
    public static Optional<String> in(String evidence) {
        return Optional.of(EVIDENCE.matcher(evidence)).filter(Matcher::matches).map(found -> found.group(1));
    }
}

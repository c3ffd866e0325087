// SPDX-License-Identifier: Apache-2.0
package dev.hearth.i18n;

import dev.hearth.domain.cluster.Quorum;
import java.util.Map;

/** Describes the fault tolerance of a number of servers in one sentence. */
public final class QuorumText {
    private QuorumText() {}

    public static String of(Quorum quorum, Texts texts) {
        String key = quorum.isHighlyAvailable()
                ? quorum.servers() % 2 == 0 ? "review.quorum.even" : "review.quorum.good"
                : quorum.servers() == 1 ? "review.quorum.one" : "review.quorum.two";
        return texts.get(
                key,
                Map.of(
                        "servers", quorum.servers(),
                        "majority", quorum.majority(),
                        "tolerated", quorum.faultTolerance()));
    }
}

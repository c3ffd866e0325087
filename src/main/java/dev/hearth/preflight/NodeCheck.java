// SPDX-License-Identifier: Apache-2.0
package dev.hearth.preflight;

import java.util.function.Function;

/**
 * A preflight check of a single node.
 *
 * @param id the check's ID, such as {@code res.mem}; its text key is {@code check.<id>}
 */
record NodeCheck(String id, Function<SurveyedNode, CheckResult> evaluator) {
    /**
     * Creates a check that only new nodes must pass. On a node that is already in the cluster, a warning from the check
     * is downgraded to informational, so that it does not block a repair.
     */
    static NodeCheck forNewNodes(String id, Function<SurveyedNode, CheckResult> evaluator) {
        return new NodeCheck(
                id, node -> node.isClusterMember() ? evaluator.apply(node).asInformational() : evaluator.apply(node));
    }

    /** Returns this check, but with the result "not checked" for a node that did not report the key. */
    NodeCheck requiring(String key) {
        return new NodeCheck(
                id, node -> node.survey().first(key).isEmpty() ? CheckResult.notChecked() : evaluator.apply(node));
    }
}

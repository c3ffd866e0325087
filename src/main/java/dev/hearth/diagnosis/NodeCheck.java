// SPDX-License-Identifier: Apache-2.0
package dev.hearth.diagnosis;

import java.util.function.Function;

/**
 * One row of the preflight catalogue.
 *
 * @param id as in the catalogue: {@code res.mem}; text key {@code check.<id>}
 */
record NodeCheck(String id, Function<Subject, Outcome> look) {
    /**
     * One that only newcomers have to stand: a machine that works in this cluster already is told, and stops nobody who
     * repairs it.
     */
    static NodeCheck ofNewcomers(String id, Function<Subject, Outcome> look) {
        return new NodeCheck(id, node -> node.ours() ? look.apply(node).told() : look.apply(node));
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.diagnosis;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Role;
import dev.hearth.node.NodeFacts;
import dev.hearth.node.Survey;
import dev.hearth.port.Preflight.Finding;

/** A node that was surveyed. */
record Subject(ClusterSpec spec, NodeSpec node, NodeFacts facts, ClockReading clock) {
    Survey survey() {
        return facts.survey();
    }

    boolean server() {
        return node.role() == Role.SERVER;
    }

    /** What a check of this machine alone finds. */
    Finding judged(NodeCheck check) {
        return says(check.id(), check.look().apply(this));
    }

    /** How other hands set up a machine that runs is told, and asks nobody for a decision: nothing is changed there. */
    Finding says(String check, Outcome outcome) {
        return (node.adopted() ? outcome.told() : outcome).on(check, node.name());
    }

    /** Whether it is, or began to be, a node of this very cluster: then k3s's own traces are no findings. */
    boolean ours() {
        return node.adopted()
                || facts.k3s().cluster().filter(spec.name()::equals).isPresent();
    }
}

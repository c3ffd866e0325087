// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.shared;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.port.ShellWords;
import dev.hearth.recipe.script.Script;
import java.util.Optional;

/**
 * Who has an address that the cluster is about to announce for the first time: two owners of one address look like
 * random failure. A machine that the user called theirs is none: it will be gone, or a router answers for addresses
 * that nobody has (proxy ARP, RFC 1027).
 */
public final class Strangers {
    private Strangers() {}

    /** The MAC that answers, as that node sees it. */
    public static Optional<String> at(Ipv4 address, ClusterSpec spec, NodeSpec from, Ports ports)
            throws ProblemException, InterruptedException {
        return spec.decisions().owns(address)
                ? Optional.empty()
                : ports.shell(from).neighbour(address);
    }

    /**
     * The same where a cluster stands: what announced the address before, on its own machines, may not have ended yet.
     */
    public static Optional<String> beside(Ipv4 address, ClusterSpec spec, Ports ports, StepContext context)
            throws ProblemException, InterruptedException {
        return at(address, spec, context.require(Keys.STANDING).lead(), ports)
                .filter(mac -> spec.nodes().stream()
                        .flatMap(node -> context.find(Keys.facts(node.name())).stream())
                        .noneMatch(found -> found.macs().contains(mac)));
    }

    /**
     * The same in the exported script, which ends there.
     *
     * @param announced a command that succeeds when the cluster has the address already
     */
    public static void refuse(Script script, String announced, Ipv4 address, ClusterSpec spec) {
        if (!spec.decisions().owns(address)) {
            script.note("before it is announced for the first time nobody may answer for " + address);
            script.line(announced + " || "
                    + ShellWords.readable("unused", spec.firstServer().name(), address));
        }
    }
}

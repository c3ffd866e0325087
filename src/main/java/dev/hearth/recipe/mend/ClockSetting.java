// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.mend;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.node.Survey;
import dev.hearth.port.RemoteCommand;
import dev.hearth.recipe.shared.Ports;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * Switches synchronisation on and says by how much the clock jumped: what that machine logged before is from another
 * time.
 */
record ClockSetting(NodeSpec node, Ports ports) {
    /** A time server mostly answers at once; the step itself waits longer for one. */
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static final Duration BETWEEN = Duration.ofSeconds(2);

    void through(RemoteCommand command, StepContext context) throws ProblemException, InterruptedException {
        Optional<Double> before = look().number("time.started");
        ports.shell(node).done(command);
        for (Duration waited = Duration.ZERO; waited.compareTo(LIMIT) < 0; waited = waited.plus(BETWEEN)) {
            Survey said = look();
            Optional<Double> after = said.number("time.started");
            if (said.one("time.synced").filter("yes"::equals).isPresent()) {
                if (before.isPresent() && after.isPresent()) {
                    context.log(String.format(
                            Locale.ROOT, "%s: clock set by %+.1f s", node.name(), after.get() - before.get()));
                }
                return;
            }
            context.pause(BETWEEN);
        }
    }

    private Survey look() throws ProblemException, InterruptedException {
        return ports.shell(node).mendable(node.address(), node.address());
    }
}

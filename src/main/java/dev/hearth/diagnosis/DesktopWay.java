// SPDX-License-Identifier: Apache-2.0
package dev.hearth.diagnosis;

import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.port.Network;
import dev.hearth.port.Network.Reach;
import dev.hearth.port.Preflight.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/**
 * Whether the desktop gets to where the API will be: Hearth goes there without SSH, and so without its jump host.
 * Before there is an API a server refuses the connection; silence is a firewall on the way.
 */
record DesktopWay(Network network) {
    static final String CHECK = "net.desktop";

    private static final int API = 6443;
    /** Long enough for a second try of TCP's own. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /**
     * Empty when nothing is in the way. A node's own firewall is another finding ({@code net.fw}), which Hearth mends.
     */
    Optional<Finding> blocked(List<Subject> nodes) throws InterruptedException {
        String silent = SideBySide.all(nodes.stream()
                        .filter(node -> node.server()
                                && node.survey().all("net.firewall").isEmpty()
                                && node.survey().all("net.byhand").isEmpty())
                        .<Callable<Optional<String>>>map(node -> () -> silent(node))
                        .toList())
                .stream()
                .flatMap(Optional::stream)
                .collect(Collectors.joining(", "));
        return silent.isEmpty()
                ? Optional.empty()
                : Optional.of(Outcome.shouldFix(ProblemCode.PREFLIGHT_DESKTOP_WAY, silent, "6443/tcp, 80/tcp, 443/tcp")
                        .on(CHECK, ""));
    }

    private Optional<String> silent(Subject node) throws InterruptedException {
        Reach reach = network.tcp(node.node().address(), API, TIMEOUT);
        return reach.state() == Reach.State.SILENT ? Optional.of(node.node().address() + ":" + API) : Optional.empty();
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.controlplane;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Role;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.node.K3sConfig;
import dev.hearth.node.K3sPaths;
import dev.hearth.node.NodeShell;
import dev.hearth.recipe.shared.Keys;
import dev.hearth.recipe.shared.ServerTokens;

/** The config.yaml of nodes whose cluster goes back to a snapshot. */
public final class ServerConfig {
    private ServerConfig() {}

    /** Writes the configuration of a server that joins, also where the first one would begin. */
    public static void writeJoining(ClusterSpec spec, NodeSpec server, NodeShell shell, StepContext context)
            throws ProblemException, InterruptedException {
        ConfigFile.write(
                shell,
                Configs.common(spec, server, context)
                        .with("server", Configs.shared(spec))
                        .with("token", context.require(Keys.TOKEN).revealText().strip()));
    }

    /** Whether a node that k3s has run on is configured as planned: its own address or the shared one may be new. */
    public static boolean configured(ClusterSpec spec, NodeSpec node, NodeShell shell, StepContext context)
            throws ProblemException, InterruptedException {
        K3sConfig wanted = Configs.of(spec, node, context);
        return shell.read(K3sPaths.CONFIG)
                .flatMap(K3sConfig::parse)
                .filter(found -> Configs.differences(spec, node, found, wanted, node.role() == Role.SERVER)
                        .isEmpty())
                .isPresent();
    }

    /** Writes a node's configuration as planned. */
    public static void configure(ClusterSpec spec, NodeSpec node, NodeShell shell, StepContext context)
            throws ProblemException, InterruptedException {
        ConfigFile.write(shell, Configs.of(spec, node, context));
    }

    /**
     * The configuration of a server whose cluster is reset: k3s refuses one with another server's address (k3s
     * documentation, "k3s etcd-snapshot").
     */
    public static K3sConfig alone(ClusterSpec spec, NodeSpec server, StepContext context) {
        return Configs.common(spec, server, context)
                .with(
                        "token",
                        ServerTokens.password(
                                context.require(Keys.TOKEN).revealText().strip()));
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import com.jcraft.jsch.AgentConnector;
import com.jcraft.jsch.PageantFFMConnector;
import com.jcraft.jsch.SSHAgentConnector;
import com.jcraft.jsch.WindowsSSHAgentConnector;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Finds the SSH agent that runs: at the socket that ~/.ssh/config names, or else SSH_AUTH_SOCK; on Windows OpenSSH's
 * pipe and Pageant too.
 */
@FunctionalInterface
interface Agents {
    Optional<AgentConnector> running();

    static Agents ofThisDesktop() {
        return ofThisDesktop(
                Path.of(System.getProperty("user.home")),
                Objects.requireNonNullElse(System.getenv("SSH_AUTH_SOCK"), ""));
    }

    /** @param socket empty for none */
    static Agents ofThisDesktop(Path home, String socket) {
        boolean windows =
                System.getProperty("os.name", "").toLowerCase(Locale.ROOT).startsWith("windows");
        return () -> {
            List<Callable<AgentConnector>> known = new ArrayList<>();
            new OpenSshDesktop(home, Optional::empty)
                    .agent()
                    .ifPresent(path -> known.add(() -> new SSHAgentConnector(path)));
            if (!socket.isBlank()) {
                known.add(() -> new SSHAgentConnector(Path.of(socket)));
            }
            if (windows) {
                known.add(WindowsSSHAgentConnector::new);
                known.add(PageantFFMConnector::new);
            }
            return known.stream().flatMap(agent -> available(agent).stream()).findFirst();
        };
    }

    /** The agent behind this Unix socket. */
    static Agents at(Path socket) {
        return () -> available(() -> new SSHAgentConnector(socket));
    }

    private static Optional<AgentConnector> available(Callable<AgentConnector> agent) {
        try {
            return Optional.of(agent.call()).filter(AgentConnector::isAvailable);
        } catch (Exception e) {
            JschLog.LOG.debug("an SSH agent cannot be used", e);
            return Optional.empty();
        }
    }
}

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
 * Finds the running SSH agent. It tries the socket named in ~/.ssh/config, then SSH_AUTH_SOCK, and on Windows also
 * OpenSSH's named pipe and Pageant.
 */
@FunctionalInterface
interface SshAgentLocator {
    Optional<AgentConnector> findRunning();

    /** Finds the agent for one host, which may have an IdentityAgent of its own. */
    default Optional<AgentConnector> findRunningFor(String host) {
        return findRunning();
    }

    static SshAgentLocator forWorkstation() {
        return forWorkstation(
                Path.of(System.getProperty("user.home")),
                Objects.requireNonNullElse(System.getenv("SSH_AUTH_SOCK"), ""));
    }

    /**
     * Returns a locator for the given environment.
     *
     * @param socket the value of SSH_AUTH_SOCK, or an empty string
     */
    static SshAgentLocator forWorkstation(Path home, String socket) {
        return new SshAgentLocator() {
            @Override
            public Optional<AgentConnector> findRunning() {
                return findRunningFor("");
            }

            @Override
            public Optional<AgentConnector> findRunningFor(String host) {
                return findFirst(new OpenSshEnvironment(home, Optional::empty).configuredAgentSocket(host), socket);
            }
        };
    }

    private static Optional<AgentConnector> findFirst(Optional<Path> configured, String socket) {
        boolean windows =
                System.getProperty("os.name", "").toLowerCase(Locale.ROOT).startsWith("windows");
        List<Callable<AgentConnector>> candidates = new ArrayList<>();
        configured.ifPresent(path -> candidates.add(() -> new SSHAgentConnector(path)));
        if (!socket.isBlank()) {
            candidates.add(() -> new SSHAgentConnector(Path.of(socket)));
        }
        if (windows) {
            candidates.add(WindowsSSHAgentConnector::new);
            candidates.add(PageantFFMConnector::new);
        }
        return candidates.stream().flatMap(agent -> tryConnect(agent).stream()).findFirst();
    }

    /** Returns a locator for the agent at a Unix socket. */
    static SshAgentLocator forSocket(Path socket) {
        return () -> tryConnect(() -> new SSHAgentConnector(socket));
    }

    private static Optional<AgentConnector> tryConnect(Callable<AgentConnector> agent) {
        try {
            return Optional.of(agent.call()).filter(AgentConnector::isAvailable);
        } catch (Exception e) {
            JschLogAdapter.LOG.debug("an SSH agent cannot be used", e);
            return Optional.empty();
        }
    }
}

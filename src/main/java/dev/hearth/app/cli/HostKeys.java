// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app.cli;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.Retry;
import dev.hearth.port.HostKey;
import dev.hearth.port.RemoteHosts;
import java.io.Console;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks once for the key of each host and pins it. Of a pinned one nothing is asked unless its key was given: the
 * session itself refuses another key.
 */
final class HostKeys {
    private final RemoteHosts hosts;
    private final Terminal terminal;
    private final KeyOptions options;
    private final @Nullable Console console;

    HostKeys(RemoteHosts hosts, Terminal terminal, KeyOptions options, @Nullable Console console) {
        this.hosts = hosts;
        this.terminal = terminal;
        this.options = options;
        this.console = console;
    }

    /**
     * Whether every host that answers is trusted now; one that does not answer is left to the checks to tell.
     *
     * @param repository whether its host is spoken to, too
     * @throws ProblemException SSH_HOST_KEY_CHANGED where a host has another key than the one that was given for it,
     *     NODE_NOT_IN_PLAN
     */
    boolean trustAll(ClusterSpec spec, boolean repository) throws ProblemException, InterruptedException {
        Map<SshAccess, String> nodes = new LinkedHashMap<>();
        spec.nodes().forEach(node -> way(node).forEach(nodes::putIfAbsent));
        Map<SshAccess, String> git =
                spec.platform() == null ? Map.of() : way(spec.platform().git());
        requireMeant(Stream.concat(nodes.entrySet().stream(), git.entrySet().stream())
                .flatMap(way -> Stream.of(way.getValue(), way.getKey().host()))
                .toList());
        boolean all = trust(nodes, ProblemCode.SSH_HOST_KEY_UNKNOWN);
        return (!repository || trust(git, ProblemCode.GIT_HOST_KEY_UNKNOWN)) && all;
    }

    /** As {@link #trustAll}, of one machine and the way to it. */
    boolean trust(NodeSpec node) throws ProblemException, InterruptedException {
        return trust(way(node), ProblemCode.SSH_HOST_KEY_UNKNOWN);
    }

    /** As {@link #trustAll}, of the host of a repository. */
    boolean trust(GitTarget git) throws ProblemException, InterruptedException {
        return trust(way(git), ProblemCode.GIT_HOST_KEY_UNKNOWN);
    }

    /** A key for a name that is nobody's would be taken for one that holds. */
    private void requireMeant(List<String> names) throws ProblemException {
        Optional<String> nobody = options.given.keySet().stream()
                .filter(name -> !names.contains(name))
                .findFirst();
        if (nobody.isPresent()) {
            throw Problem.blocking(
                            ProblemCode.NODE_NOT_IN_PLAN,
                            Map.of(
                                    "code",
                                    "host-key",
                                    "found",
                                    nobody.get(),
                                    "nodes",
                                    names.stream()
                                            .filter(name -> !name.isEmpty())
                                            .distinct()
                                            .collect(Collectors.joining(", "))))
                    .asException();
        }
    }

    /** @param ways with the names of nodes; empty for other hosts */
    private boolean trust(Map<SshAccess, String> ways, ProblemCode unknown)
            throws ProblemException, InterruptedException {
        boolean all = true;
        for (Map.Entry<SshAccess, String> way : ways.entrySet()) {
            SshAccess access = way.getKey();
            Optional<String> given = options.of(way.getValue(), access.host());
            try {
                if (given.isEmpty() && !hosts.known(access).isEmpty()) {
                    continue;
                }
                HostKey key = hosts.hostKey(access);
                if (given.isPresent()) {
                    take(access, key, given.get());
                } else if (key.trust() == HostKey.Trust.UNKNOWN && accepted(access, key, unknown)) {
                    hosts.pin(access, key);
                } else if (key.trust() == HostKey.Trust.UNKNOWN) {
                    all = false;
                    terminal.problem(
                            Problem.blocking(unknown, Map.of("host", access.host(), "fingerprint", key.fingerprint())));
                }
            } catch (ProblemException e) {
                if (e.problem().code() == ProblemCode.SSH_HOST_KEY_CHANGED
                        || e.problem().code() == ProblemCode.STORE_UNWRITABLE) {
                    throw e;
                }
            }
        }
        return all;
    }

    /** The key that was given and no other, also in the place of one that was pinned. */
    private void take(SshAccess access, HostKey key, String given) throws ProblemException {
        if (!key.fingerprint().equals(given)) {
            throw Problem.blocking(
                            ProblemCode.SSH_HOST_KEY_CHANGED,
                            Map.of("host", access.host(), "pinned", given, "found", key.fingerprint()))
                    .retry(Retry.NEVER)
                    .asException();
        }
        if (key.trust() != HostKey.Trust.PINNED) {
            hosts.pin(access, key);
            terminal.say("cli.hostkey.accepted", values(access, key));
        }
    }

    private static Map<SshAccess, String> way(NodeSpec node) {
        Map<SshAccess, String> hosts = new LinkedHashMap<>();
        for (SshAccess jump = node.access().jump(); jump != null; jump = jump.jump()) {
            hosts.put(jump, "");
        }
        hosts.put(node.access(), node.name());
        return hosts;
    }

    /** Nobody logs in there: the key is asked for and pinned where adapter.git looks for it. */
    private static Map<SshAccess, String> way(GitTarget git) {
        return git instanceof GitTarget.Ssh ssh
                ? Map.of(new SshAccess(ssh.host(), ssh.port(), ssh.user(), new SshAccess.Login.Agent(), null, null), "")
                : Map.of();
    }

    private static Map<String, String> values(SshAccess access, HostKey key) {
        return Map.of("host", access.host(), "type", key.type(), "fingerprint", key.fingerprint());
    }

    private boolean accepted(SshAccess access, HostKey key, ProblemCode unknown) {
        Map<String, String> values = values(access, key);
        if (options.acceptNew) {
            terminal.say("cli.hostkey.accepted", values);
            return true;
        }
        if (console == null) {
            return false;
        }
        String answer = console.readLine(
                "%s ",
                terminal.texts()
                        .get(
                                unknown == ProblemCode.GIT_HOST_KEY_UNKNOWN ? "cli.hostkey.ask.git" : "cli.hostkey.ask",
                                values));
        return answer != null
                && answer.strip().equalsIgnoreCase(terminal.texts().get("cli.yes"));
    }
}

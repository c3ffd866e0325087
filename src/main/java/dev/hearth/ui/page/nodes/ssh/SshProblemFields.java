// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.ssh;

import dev.hearth.domain.cluster.ClusterDraft.Node;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.ui.draft.MissingInputProblems;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maps an SSH failure to the field that caused it: the node's own field if it overrides the setting, otherwise the
 * default field.
 */
public final class SshProblemFields {
    private static final Set<ProblemCode> KEY_PROBLEMS = Set.of(
            ProblemCode.SSH_KEY_UNREADABLE, ProblemCode.SSH_PASSPHRASE_MISSING, ProblemCode.SSH_PASSPHRASE_WRONG);

    private final NodeSecrets secrets;

    public SshProblemFields(NodeSecrets secrets) {
        this.secrets = secrets;
    }

    /**
     * Returns the problem attached to each field that may have caused it, or an empty list if it is not an SSH access
     * problem.
     */
    public List<Problem> attachToFields(Problem problem, int index, Node node, SshAccess access) {
        return paths(problem, index, node, access)
                .map(path -> problem.withField(FieldPath.of(path)))
                .toList();
    }

    private Stream<String> paths(Problem problem, int index, Node node, SshAccess access) {
        @Nullable SshAccess jump = access.jump();
        String host = problem.args().getOrDefault("host", access.host());
        if (jump != null
                && !KEY_PROBLEMS.contains(problem.code())
                && host.equals(jump.host())
                && !host.equals(access.host())) {
            return Stream.of(settingPath(index, "jump", node.ssh().jump()));
        }
        return switch (problem.code()) {
            case SSH_NAME_UNKNOWN,
                    SSH_UNREACHABLE,
                    SSH_HOST_KEY_CHANGED,
                    SSH_HOST_KEY_UNKNOWN,
                    SSH_CONNECTION_LOST,
                    SSH_THROTTLED,
                    SSH_FAILED,
                    SSH_NO_COMMON_ALGORITHM ->
                Stream.of(FieldPath.node(index, "host").path());
            case SSH_REFUSED, SSH_NOT_SSH ->
                Stream.of(settingPath(index, "port", node.ssh().port()));
            case SSH_JUMP_REFUSED ->
                Stream.of(settingPath(index, "jump", node.ssh().jump()));
            // An SSH server does not reveal whether the user or the credential is wrong.
            case SSH_AUTH_FAILED -> Stream.of(userPath(index, node), credentialPath(index, node, access.login()));
            case SSH_KEY_UNREADABLE ->
                Stream.of(settingPath(index, "key", node.ssh().key()));
            case SSH_PASSPHRASE_MISSING, SSH_PASSPHRASE_WRONG ->
                Stream.of(secretPath(index, node, NodeSecrets.Kind.PASSPHRASE));
            case SSH_PASSWORD_MISSING -> Stream.of(secretPath(index, node, NodeSecrets.Kind.PASSWORD));
            case SSH_AGENT_MISSING, SSH_AGENT_EMPTY, SSH_TOO_MANY_KEYS ->
                Stream.of(settingPath(index, "login", node.ssh().login()));
            case SUDO_PASSWORD_WRONG, SUDO_PASSWORD_MISSING ->
                Stream.of(
                        MissingInputProblems.isNotExpectedByPlan(problem)
                                ? settingPath(index, "sudo", node.ssh().sudo())
                                : secretPath(index, node, NodeSecrets.Kind.SUDO));
            case SUDO_NOT_ALLOWED,
                    SUDO_NEEDS_TERMINAL,
                    SUDO_MISSING,
                    SUDO_FAILED,
                    SSH_PASSWORD_EXPIRED,
                    SSH_NO_SHELL,
                    SSH_CHANNEL_REFUSED -> Stream.of(userPath(index, node));
            default -> Stream.of();
        };
    }

    private String credentialPath(int index, Node node, SshAccess.Login login) {
        return switch (login) {
            case SshAccess.Login.KeyFile key ->
                settingPath(index, "key", node.ssh().key());
            case SshAccess.Login.Agent() ->
                settingPath(index, "login", node.ssh().login());
            case SshAccess.Login.Password password -> secretPath(index, node, NodeSecrets.Kind.PASSWORD);
        };
    }

    private static String userPath(int index, Node node) {
        return settingPath(index, "user", node.ssh().user());
    }

    private static String settingPath(int index, String key, String text) {
        return text.isBlank() ? "ssh." + key : "nodes[" + index + "].ssh." + key;
    }

    /**
     * Returns the node's own secret field if a value was entered there, or if the secret is missing and the node
     * overrides its authentication. Otherwise returns the default field.
     */
    private String secretPath(int index, Node node, NodeSecrets.Kind kind) {
        boolean overridden = secrets.has(index, kind)
                || (!secrets.has(kind)
                        && Stream.of(
                                        node.ssh().key(),
                                        node.ssh().login(),
                                        node.ssh().sudo())
                                .anyMatch(text -> !text.isBlank()));
        return (overridden ? "nodes[" + index + "].ssh." : "ssh.") + kind.field();
    }
}

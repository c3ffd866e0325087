// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.draft;

import dev.hearth.domain.problem.Field;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import java.util.Set;

/** What is missing because nobody has entered it yet: that is neither well nor wrong. */
public final class Withheld {
    private static final Set<ProblemCode> SECRETS = Set.of(
            ProblemCode.SSH_PASSWORD_MISSING,
            ProblemCode.SSH_PASSPHRASE_MISSING,
            ProblemCode.SUDO_PASSWORD_MISSING,
            ProblemCode.DNS_CREDENTIAL_MISSING,
            ProblemCode.GIT_TOKEN_MISSING,
            ProblemCode.KIT_PASSPHRASE_MISSING);

    private Withheld() {}

    /** A secret; none is stored, so each is asked for when something needs it. */
    public static boolean secret(Problem problem) {
        return SECRETS.contains(problem.code());
    }

    /** Whether a secret is the answer: none was entered, or a wrong one. */
    public static boolean answered(Problem problem) {
        return secret(problem)
                || problem.code() == ProblemCode.SUDO_PASSWORD_WRONG
                || (problem.code() == ProblemCode.SSH_AUTH_FAILED
                        && problem.args().getOrDefault("tried", "").startsWith("password"));
    }

    /**
     * Where a secret is entered. Those of nodes are entered for all; who has another one for a node knows where that
     * is.
     *
     * @param ofNode whether a node asked for it: a passphrase is of a node's key or of the repository's
     */
    public static Field field(Problem secret, boolean ofNode) {
        return Field.of(
                switch (secret.code()) {
                    case DNS_CREDENTIAL_MISSING -> "certificates.credential";
                    case KIT_PASSPHRASE_MISSING -> "recovery.passphrase";
                    case GIT_TOKEN_MISSING -> "git.token";
                    case SSH_PASSWORD_MISSING, SSH_AUTH_FAILED -> "ssh.password";
                    case SUDO_PASSWORD_MISSING, SUDO_PASSWORD_WRONG ->
                        unasked(secret) ? "ssh.sudo" : "ssh.sudo-password";
                    default -> ofNode ? "ssh.passphrase" : "git.passphrase";
                });
    }

    /** Whether the plan says that nobody asks for it: then it has no field, and the choice that says so is wrong. */
    public static boolean unasked(Problem secret) {
        return "unasked".equals(secret.args().get("code"));
    }

    /** A secret, a field in which nothing stands, or a yes that nobody has given. */
    public static boolean empty(Problem problem) {
        return secret(problem)
                || problem.code() == ProblemCode.FIELD_EMPTY
                || problem.code() == ProblemCode.RESTART_UNCONFIRMED;
    }
}

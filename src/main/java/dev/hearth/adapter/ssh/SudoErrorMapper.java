// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import java.util.Map;
import java.util.regex.Pattern;

/** Determines why sudo did not run a command from its output in the C locale. Supports sudo 1.8 to 1.9 and sudo-rs. */
final class SudoErrorMapper {
    private static final Pattern NOT_INSTALLED = Pattern.compile("sudo: (command )?not found");
    private static final Pattern NEEDS_TERMINAL = Pattern.compile("must have a tty|[Aa] terminal is required");
    private static final Pattern NEEDS_PASSWORD =
            Pattern.compile("a password is required|interactive authentication is required|[Ii]nteraction is required");
    private static final Pattern WRONG_PASSWORD =
            Pattern.compile("incorrect password|[Ii]ncorrect authentication|[Aa]uthentication failed|Sorry, try again");
    private static final Pattern NOT_ALLOWED = Pattern.compile(
            "is not in the sudoers file|is not allowed to (execute|run sudo)|may not run|I'm afraid I can't do that");

    private SudoErrorMapper() {}

    /**
     * Returns the problem, with the raw output as its detail.
     *
     * @param prompts how often sudo asked for the password
     */
    static Problem toProblem(SshAccess access, String output, int prompts, boolean hadPassword) {
        Map<String, String> args = Map.of("host", access.host(), "user", access.user());
        Problem problem =
                Problem.blocking(classify(output, prompts, hadPassword), args).withDetail(output);
        return problem.code() == ProblemCode.SUDO_PASSWORD_MISSING && access.sudoPassword() == null
                ? problem.withArg("code", "unasked")
                : problem;
    }

    private static ProblemCode classify(String output, int prompts, boolean hadPassword) {
        // This comes first, because sudo prompts again to change an expired password.
        if (ExpiredPassword.isReportedIn(output)) {
            return ProblemCode.SSH_PASSWORD_EXPIRED;
        }
        if (prompts > 1 || (prompts == 1 && WRONG_PASSWORD.matcher(output).find())) {
            return ProblemCode.SUDO_PASSWORD_WRONG;
        }
        if (NOT_INSTALLED.matcher(output).find()) {
            return ProblemCode.SUDO_MISSING;
        }
        if (NEEDS_TERMINAL.matcher(output).find()) {
            return ProblemCode.SUDO_NEEDS_TERMINAL;
        }
        if (!hadPassword && NEEDS_PASSWORD.matcher(output).find()) {
            return ProblemCode.SUDO_PASSWORD_MISSING;
        }
        return NOT_ALLOWED.matcher(output).find() ? ProblemCode.SUDO_NOT_ALLOWED : ProblemCode.SUDO_FAILED;
    }
}

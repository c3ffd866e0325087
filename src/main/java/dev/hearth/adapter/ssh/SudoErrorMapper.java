// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import java.util.Map;
import java.util.regex.Pattern;

/** Determines why sudo did not run a command from its output in the C locale. Supports sudo 1.8 to 1.9 and sudo-rs. */
final class SudoErrorMapper {
    private static final Pattern NOT_INSTALLED = Pattern.compile("sudo: (command )?not found|'?sudo'?: No such file");
    private static final Pattern NEEDS_TERMINAL = Pattern.compile("must have a tty|a terminal is required");
    private static final Pattern NEEDS_PASSWORD =
            Pattern.compile("a password is required|interactive authentication is required|no password was provided");
    private static final Pattern WRONG_PASSWORD =
            Pattern.compile("incorrect password|[Aa]uthentication fail|try again");

    private SudoErrorMapper() {}

    static Problem toProblem(SshAccess access, CommandChannel.Completion completion, boolean hadPassword) {
        String output = completion.preamble();
        Map<String, String> args = Map.of("host", access.host(), "user", access.user());
        Problem problem = Problem.blocking(classify(completion, output, hadPassword), args)
                .withDetail(output);
        return problem.code() == ProblemCode.SUDO_PASSWORD_MISSING && access.sudoPassword() == null
                ? problem.withArg("code", "unasked")
                : problem;
    }

    private static ProblemCode classify(CommandChannel.Completion completion, String output, boolean hadPassword) {
        if (completion.prompts() > 1) {
            return ProblemCode.SUDO_PASSWORD_WRONG;
        }
        if (NOT_INSTALLED.matcher(output).find()) {
            return ProblemCode.SUDO_MISSING;
        }
        if (NEEDS_TERMINAL.matcher(output).find()) {
            return ProblemCode.SUDO_NEEDS_TERMINAL;
        }
        if (completion.prompts() == 1 && WRONG_PASSWORD.matcher(output).find()) {
            return ProblemCode.SUDO_PASSWORD_WRONG;
        }
        if (!hadPassword && NEEDS_PASSWORD.matcher(output).find()) {
            return ProblemCode.SUDO_PASSWORD_MISSING;
        }
        return ProblemCode.SUDO_NOT_ALLOWED;
    }
}

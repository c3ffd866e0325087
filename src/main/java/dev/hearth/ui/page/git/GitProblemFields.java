// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.git;

import dev.hearth.domain.problem.ProblemCode;

/** Maps a repository connection failure to the field in which the user can correct it. */
final class GitProblemFields {
    private GitProblemFields() {}

    static String fieldFor(ProblemCode code, RepositoryKind kind) {
        return switch (code) {
            case GIT_REFUSED, GIT_READ_ONLY, GIT_TOKEN_MISSING ->
                kind == RepositoryKind.HTTPS ? GitViewModel.TOKEN : "git.key";
            case SSH_KEY_UNREADABLE -> "git.key";
            case SSH_PASSPHRASE_MISSING, SSH_PASSPHRASE_WRONG -> GitViewModel.PASSPHRASE;
            default -> "git.place";
        };
    }
}

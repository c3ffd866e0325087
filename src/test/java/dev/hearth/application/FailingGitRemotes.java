// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application;

import dev.hearth.domain.problem.Problem;
import dev.hearth.port.GitRemoteFactory;

/** Gives tests in other packages a repository that cannot be read. */
public final class FailingGitRemotes {
    private FailingGitRemotes() {}

    public static GitRemoteFactory of(GitRemoteFactory remotes, Problem problem) {
        return new FailFastGitRemoteFactory(remotes, problem);
    }
}

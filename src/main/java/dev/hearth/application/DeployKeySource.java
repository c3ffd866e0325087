// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application;

import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import java.nio.file.Path;
import java.util.Optional;

/** Finds a deploy key that another computer has already created for a repository. */
@FunctionalInterface
public interface DeployKeySource {
    /** Returns the private key for the cluster that is stored in the given folder, if there is one. */
    Optional<Secret> find(GitTarget.Ssh target, Path folder) throws ProblemException, InterruptedException;
}

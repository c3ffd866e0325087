// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.git;

import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import java.nio.file.Path;
import java.util.Optional;

/** Finds a deploy key that was generated on another workstation and is already registered with the Git host. */
@FunctionalInterface
public interface DeployKeyLookup {
    /**
     * Looks up the key for a repository.
     *
     * @param folder the cluster's local folder, which has no key yet
     * @return the private key, or empty if none has been generated for this repository
     * @throws ProblemException if that cannot be determined at the moment; a newly generated key would be rejected by
     *     the host
     */
    Optional<Secret> find(GitTarget.Ssh target, Path folder) throws ProblemException, InterruptedException;
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.argocd;

import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.GitRemote;
import dev.hearth.port.GitRemoteFactory;
import java.nio.file.Path;

/**
 * The Git repository that the plan names.
 *
 * @param folder the local cluster folder
 */
public record PlannedGitRepository(GitTarget target, GitRemoteFactory git, Path folder) {
    private static final String FOLDER_BRANCH = "main";

    public GitRemote open() throws ProblemException {
        return git.open(target, folder);
    }

    /** Returns whether the cluster can read the repository, so that Argo CD can sync from it. */
    public boolean isReadableByCluster() {
        return target instanceof GitTarget.Ssh || target instanceof GitTarget.Https;
    }

    public String url() {
        return switch (target) {
            case GitTarget.Ssh ssh -> ssh.url();
            case GitTarget.Https https -> https.url();
            case GitTarget.Folder(String path) -> path;
            case GitTarget.None() -> "";
        };
    }

    public String branch() {
        return switch (target) {
            case GitTarget.Ssh ssh -> ssh.branch();
            case GitTarget.Https https -> https.branch();
            case GitTarget.Folder folder -> FOLDER_BRANCH;
            case GitTarget.None() -> "";
        };
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application;

import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.GitRemote;
import dev.hearth.port.GitRemoteFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Opens Git remotes whose operations fail immediately, because the repository was just found to be unreadable.
 *
 * <p>Otherwise a dry run would wait for the unreachable Git host, and then assume that an earlier step of the plan will
 * make it reachable.
 */
record FailFastGitRemoteFactory(GitRemoteFactory remotes, Problem problem) implements GitRemoteFactory {
    /** Returns the given remotes, or a fail-fast wrapper if the target repository cannot be read. */
    static GitRemoteFactory wrapIfUnreadable(GitRemoteFactory remotes, GitTarget target, Path folder)
            throws InterruptedException {
        if (!(target instanceof GitTarget.Ssh || target instanceof GitTarget.Https)) {
            return remotes;
        }
        try (GitRemote git = remotes.open(target, folder)) {
            git.heads();
            return remotes;
        } catch (ProblemException e) {
            return new FailFastGitRemoteFactory(remotes, e.problem().withRetry(RetryHint.AFTER_FIX));
        }
    }

    @Override
    public GitRemote open(GitTarget target, Path folder) throws ProblemException {
        return new FailingRemote(remotes.open(target, folder), problem);
    }

    private record FailingRemote(GitRemote git, Problem problem) implements GitRemote {
        @Override
        public SortedMap<String, String> heads() throws ProblemException {
            throw problem.asException();
        }

        @Override
        public Optional<String> defaultBranch() throws ProblemException {
            throw problem.asException();
        }

        @Override
        public SortedMap<String, String> files(String branch) throws ProblemException {
            throw problem.asException();
        }

        @Override
        public String commit(String branch, Map<String, String> put, List<String> remove, String message)
                throws ProblemException {
            throw problem.asException();
        }

        @Override
        public Optional<String> publicKey() throws ProblemException {
            return git.publicKey();
        }

        @Override
        public Map<String, Secret> readCredential() throws ProblemException {
            return git.readCredential();
        }

        @Override
        public Optional<String> hostKey() throws ProblemException {
            return git.hostKey();
        }

        @Override
        public void close() {
            git.close();
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.Retry;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.GitRemote;
import dev.hearth.port.GitRemotes;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Repositories that could not be read a moment ago. Every step hears that at once: a look waits for a host that is
 * silent, and takes it for one that an earlier step brings up.
 */
record ShutRemotes(GitRemotes remotes, Problem problem) implements GitRemotes {
    /** The same repositories; shut when this one cannot be read. */
    static GitRemotes asked(GitRemotes remotes, GitTarget target, Path folder) throws InterruptedException {
        if (!(target instanceof GitTarget.Ssh || target instanceof GitTarget.Https)) {
            return remotes;
        }
        try (GitRemote git = remotes.open(target, folder)) {
            git.heads();
            return remotes;
        } catch (ProblemException e) {
            return new ShutRemotes(remotes, e.problem().retry(Retry.AFTER_FIX));
        }
    }

    @Override
    public GitRemote open(GitTarget target, Path folder) throws ProblemException {
        return new Shut(remotes.open(target, folder), problem);
    }

    private record Shut(GitRemote git, Problem problem) implements GitRemote {
        @Override
        public SortedMap<String, String> heads() throws ProblemException {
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

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.git;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.GitRemote;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.api.errors.GitAPIException;
import org.eclipse.jgit.dircache.DirCache;
import org.eclipse.jgit.dircache.DirCacheCheckout;
import org.eclipse.jgit.errors.ConfigInvalidException;
import org.eclipse.jgit.lib.Config;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.lib.RefUpdate;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.storage.file.FileRepositoryBuilder;
import org.jspecify.annotations.Nullable;

/**
 * A Git repository in a local folder, created if missing, with its files checked out. The user's changes are never
 * overwritten.
 */
final class LocalGitRemote implements GitRemote {
    private static final String INITIAL_BRANCH = "main";
    private final Path folder;

    LocalGitRemote(Path folder) {
        this.folder = folder;
    }

    @Override
    public SortedMap<String, String> heads() throws ProblemException {
        return withRepository(repository -> {
            SortedMap<String, String> heads = new TreeMap<>();
            for (Ref ref : repository.getRefDatabase().getRefsByPrefix(Constants.R_HEADS)) {
                ObjectId id = ref.getObjectId();
                if (id != null) {
                    heads.put(ref.getName().substring(Constants.R_HEADS.length()), id.name());
                }
            }
            return heads;
        });
    }

    @Override
    public SortedMap<String, String> files(String branch) throws ProblemException {
        return withRepository(repository -> {
            ObjectId head = repository.resolve(Constants.R_HEADS + branch);
            return head == null ? new TreeMap<>() : new GitCommitFiles(repository).files(head);
        });
    }

    @Override
    public Optional<String> findVersion(String branch, String path, String sha256) throws ProblemException {
        return withRepository(repository -> new GitCommitFiles(repository)
                .findVersion(repository.resolve(Constants.R_HEADS + branch), path, sha256));
    }

    @Override
    public String commit(String branch, Map<String, String> put, List<String> remove, String message)
            throws ProblemException {
        return withRepository(repository -> {
            @Nullable ObjectId head = repository.resolve(Constants.R_HEADS + branch);
            Optional<ObjectId> newCommit = new GitCommitFiles(repository).commit(head, put, remove, message);
            if (newCommit.isEmpty()) {
                return Optional.ofNullable(head).orElseThrow().name();
            }
            if (!repository.isBare() && (Constants.R_HEADS + branch).equals(repository.getFullBranch())) {
                checkOut(repository, head, newCommit.get());
            }
            RefUpdate update = repository.updateRef(Constants.R_HEADS + branch);
            update.setNewObjectId(newCommit.get());
            update.setExpectedOldObjectId(Optional.ofNullable(head).orElse(ObjectId.zeroId()));
            RefUpdate.Result result = update.update();
            if (result != RefUpdate.Result.NEW && result != RefUpdate.Result.FAST_FORWARD) {
                throw new IOException(branch + " " + result);
            }
            return newCommit.get().name();
        });
    }

    @Override
    public Optional<String> publicKey() {
        return Optional.empty();
    }

    @Override
    public Map<String, Secret> readCredential() {
        return Map.of();
    }

    @Override
    public Optional<String> hostKey() {
        return Optional.empty();
    }

    @Override
    public void close() {
        // Nothing to close. The repository is opened for each call.
    }

    /** Updates the work tree to the commit. Fails if that would overwrite a local change. */
    private static void checkOut(Repository repository, @Nullable ObjectId from, ObjectId to) throws IOException {
        DirCache index = repository.lockDirCache();
        try (RevWalk walk = new RevWalk(repository)) {
            ObjectId tree = walk.parseCommit(to).getTree();
            DirCacheCheckout checkout = from == null
                    ? new DirCacheCheckout(repository, index, tree)
                    : new DirCacheCheckout(repository, walk.parseCommit(from).getTree(), index, tree);
            checkout.setFailOnConflict(true);
            checkout.checkout();
        } finally {
            index.unlock();
        }
    }

    @FunctionalInterface
    private interface RepositoryAction<T> {
        T run(Repository repository) throws IOException;
    }

    private synchronized <T> T withRepository(RepositoryAction<T> action) throws ProblemException {
        try (Repository repository = open()) {
            return action.run(repository);
        } catch (IOException | GitAPIException | ConfigInvalidException | RuntimeException e) {
            throw Problem.blocking(ProblemCode.GIT_FOLDER)
                    .withArg("path", folder)
                    .withDetail(String.valueOf(e.getMessage()))
                    .asException(e);
        }
    }

    private Repository open() throws IOException, GitAPIException, ConfigInvalidException {
        if (Files.exists(folder.resolve(Constants.HEAD)) && Files.exists(folder.resolve("objects"))) {
            return new FileRepositoryBuilder()
                    .setGitDir(folder.toFile())
                    .setBare()
                    .build();
        }
        if (!Files.exists(folder.resolve(".git"))) {
            Files.createDirectories(folder);
            Git.init()
                    .setDirectory(folder.toFile())
                    .setInitialBranch(INITIAL_BRANCH)
                    .call()
                    .close();
        }
        Repository repository =
                new FileRepositoryBuilder().setWorkTree(folder.toFile()).build();
        removeFilters(repository.getConfig());
        return repository;
    }

    /**
     * Removes filters from the in-memory configuration. The folder may come from someone else, and its filters are
     * commands that would run for every file written.
     */
    private static void removeFilters(Config config) throws ConfigInvalidException {
        removeSection("include", config);
        // Included settings are only dropped when the remaining configuration is parsed again.
        config.fromText(config.toText());
        removeSection("filter", config);
    }

    private static void removeSection(String section, Config config) {
        config.unsetSection(section, null);
        config.getSubsections(section).forEach(name -> config.unsetSection(section, name));
    }
}

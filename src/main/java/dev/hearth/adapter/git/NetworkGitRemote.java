// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.git;

import dev.hearth.domain.cluster.TimeoutScale;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.GitRemote;
import dev.hearth.support.FileErrors;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.NullProgressMonitor;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.storage.file.FileRepositoryBuilder;
import org.eclipse.jgit.transport.FetchConnection;
import org.eclipse.jgit.transport.RefSpec;
import org.eclipse.jgit.transport.RemoteRefUpdate;
import org.eclipse.jgit.transport.Transport;
import org.eclipse.jgit.transport.URIish;
import org.eclipse.jgit.util.FileUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A repository on a Git server, with a local bare clone as a cache. */
final class NetworkGitRemote implements GitRemote {
    private static final Logger LOG = LoggerFactory.getLogger(NetworkGitRemote.class);
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);
    /** The failures that the user's own configuration may avoid. */
    private static final Set<ProblemCode> DEPENDS_ON_ROUTE = EnumSet.of(
            ProblemCode.GIT_UNREACHABLE, ProblemCode.GIT_REFUSED, ProblemCode.GIT_MISSING, ProblemCode.GIT_CERTIFICATE);
    /**
     * The codes that {@link GitErrorMapper} assigns when no server message explains an exception. Such a failure may be
     * caused by a corrupt local clone.
     */
    private static final Set<ProblemCode> POSSIBLE_CACHE_CORRUPTION =
            EnumSet.of(ProblemCode.GIT_UNREACHABLE, ProblemCode.GIT_FOLDER);

    private final String url;
    private final GitAuthentication authentication;
    private final Path cacheFolder;
    private final UserGitSettings userSettings;
    private final TimeoutScale scale;
    /** The commit at which each branch was last read, so that its history can be searched without a request. */
    private final Map<String, ObjectId> lastHeads = new HashMap<>();
    /** Whether the server's refs are being listed. A failure at that point is not caused by the local clone. */
    private boolean listingRefs;

    NetworkGitRemote(
            String url,
            GitAuthentication authentication,
            Path cacheFolder,
            UserGitSettings userSettings,
            TimeoutScale scale) {
        this.userSettings = userSettings;
        this.scale = scale;
        this.url = url;
        this.authentication = authentication;
        this.cacheFolder = cacheFolder;
    }

    @Override
    public SortedMap<String, String> heads() throws ProblemException, InterruptedException {
        return withTransport(false, (repository, transport) -> branchHeads(listRefs(transport)));
    }

    /** A bare repository's HEAD may name a branch that was never pushed. Its only branch then counts as the default. */
    @Override
    public Optional<String> defaultBranch() throws ProblemException, InterruptedException {
        return withTransport(false, (repository, transport) -> {
            try (FetchConnection connection = transport.openFetch()) {
                List<Ref> branches = connection.getRefs().stream()
                        .filter(ref -> ref.getName().startsWith(Constants.R_HEADS))
                        .toList();
                return Optional.ofNullable(connection.getRef(Constants.HEAD))
                        .filter(head -> head.isSymbolic() && head.getObjectId() != null)
                        .map(Ref::getTarget)
                        .or(() -> branches.size() == 1 ? Optional.of(branches.getFirst()) : Optional.empty())
                        .map(ref -> Repository.shortenRefName(ref.getName()));
            }
        });
    }

    @Override
    public SortedMap<String, String> files(String branch) throws ProblemException, InterruptedException {
        return snapshot(branch).files();
    }

    @Override
    public BranchSnapshot snapshot(String branch) throws ProblemException, InterruptedException {
        return withCacheRecovery(() -> withTransport(false, (repository, transport) -> {
            SortedMap<String, ObjectId> refs = listRefs(transport);
            ObjectId head = refs.get(Constants.R_HEADS + branch);
            if (head == null) {
                return new BranchSnapshot(branchHeads(refs), new TreeMap<>());
            }
            // A commit that is in the local clone has all of its objects there too, because JGit never accepts a
            // truncated pack.
            if (!repository.getObjectDatabase().has(head)) {
                fetch(transport, branch);
            }
            lastHeads.put(branch, head);
            return new BranchSnapshot(branchHeads(refs), new GitCommitFiles(repository).files(head));
        }));
    }

    /** Checks write access by opening a push connection. Many deploy keys are read-only. */
    @Override
    public void checkWriteAccess() throws ProblemException, InterruptedException {
        withTransport(true, (repository, transport) -> {
            transport.openPush().close();
            return true;
        });
    }

    @Override
    public SortedMap<String, String> initialFiles() throws ProblemException, InterruptedException {
        SortedMap<String, ObjectId> refs = withTransport(false, (repository, transport) -> listRefs(transport));
        Optional<String> defaultBranch = branchHeads(refs).entrySet().stream()
                .filter(head -> head.getValue().equals(ObjectId.toString(refs.get(Constants.HEAD))))
                .map(Map.Entry::getKey)
                .findFirst();
        return defaultBranch.isPresent() ? files(defaultBranch.get()) : new TreeMap<>();
    }

    @Override
    public Optional<String> findVersion(String branch, String path, String sha256)
            throws ProblemException, InterruptedException {
        return withTransport(
                false,
                (repository, transport) ->
                        new GitCommitFiles(repository).findVersion(lastHeads.get(branch), path, sha256));
    }

    @Override
    public String commit(String branch, Map<String, String> put, List<String> remove, String message)
            throws ProblemException, InterruptedException {
        return withCacheRecovery(() -> push(branch, put, remove, message));
    }

    private String push(String branch, Map<String, String> put, List<String> remove, String message)
            throws ProblemException, InterruptedException {
        SortedMap<String, ObjectId> refs = withTransport(false, (repository, transport) -> {
            SortedMap<String, ObjectId> found = listRefs(transport);
            if (!found.isEmpty()) {
                transport.fetch(
                        NullProgressMonitor.INSTANCE, List.of(new RefSpec("+refs/heads/*:refs/remotes/origin/*")));
            }
            return found;
        });
        ObjectId head = refs.get(Constants.R_HEADS + branch);
        // Start a new branch at the default branch, so that it can be merged later.
        ObjectId parent = Optional.ofNullable(head)
                .or(() -> Optional.ofNullable(refs.get(Constants.HEAD)))
                .orElse(null);
        return withTransport(true, (repository, transport) -> {
            Optional<ObjectId> newCommit = new GitCommitFiles(repository).commit(parent, put, remove, message);
            if (newCommit.isEmpty() && head != null) {
                return head.name();
            }
            ObjectId target = newCommit.or(() -> Optional.ofNullable(parent)).orElseThrow();
            RemoteRefUpdate update = new RemoteRefUpdate(
                    repository,
                    (String) null,
                    target,
                    Constants.R_HEADS + branch,
                    false,
                    null,
                    Optional.ofNullable(head).orElse(ObjectId.zeroId()));
            String remoteOutput = transport
                    .push(NullProgressMonitor.INSTANCE, List.of(update))
                    .getMessages();
            // A push that loses a race on the server is rejected like a forbidden one, in each host's own words.
            boolean branchMoved = update.getStatus() == RemoteRefUpdate.Status.REJECTED_OTHER_REASON
                    && !Objects.equals(head, listRefs(transport).get(Constants.R_HEADS + branch));
            checkPushResult(update, branch, branchMoved, remoteOutput);
            return target.name();
        });
    }

    /** The status says only that a hook declined the push. The reason is in the server's output, which is appended. */
    private void checkPushResult(RemoteRefUpdate update, String branch, boolean branchMoved, String remoteOutput)
            throws ProblemException {
        String message = Objects.requireNonNullElse(
                        update.getMessage(), update.getStatus().name())
                + remoteOutput
                        .lines()
                        .filter(line -> !line.isBlank())
                        .map(line -> "\nremote: "
                                + line.replaceAll("\\e\\[[0-9;]*[A-Za-z]|\\p{Cntrl}", "")
                                        .strip())
                        .collect(Collectors.joining());
        switch (branchMoved ? RemoteRefUpdate.Status.REJECTED_REMOTE_CHANGED : update.getStatus()) {
            case OK, UP_TO_DATE -> {}
            case REJECTED_NONFASTFORWARD, REJECTED_REMOTE_CHANGED ->
                throw Problem.blocking(ProblemCode.GIT_NON_FAST_FORWARD, Map.of("url", url, "branch", branch))
                        .withDetail(message)
                        .withRetry(RetryHint.SOON)
                        .asException();
            default ->
                throw Problem.blocking(ProblemCode.GIT_READ_ONLY, Map.of("url", url, "branch", branch))
                        .withDetail(message)
                        .asException();
        }
    }

    @Override
    public Optional<String> publicKey() throws ProblemException {
        return authentication.publicKey();
    }

    @Override
    public Map<String, Secret> readCredential() throws ProblemException {
        Map<String, Secret> all = new TreeMap<>(authentication.credential());
        all.put("type", Secret.of("git"));
        all.put("url", Secret.of(url));
        return all;
    }

    @Override
    public Optional<String> hostKey() throws ProblemException {
        return authentication.pinnedHostKeys();
    }

    @Override
    public void close() {
        // Nothing to close. Each operation closes its own transport.
    }

    private static SortedMap<String, String> branchHeads(SortedMap<String, ObjectId> refs) {
        SortedMap<String, String> heads = new TreeMap<>();
        refs.forEach((name, id) -> {
            if (name.startsWith(Constants.R_HEADS)) {
                heads.put(name.substring(Constants.R_HEADS.length()), id.name());
            }
        });
        return heads;
    }

    private SortedMap<String, ObjectId> listRefs(Transport transport) throws IOException {
        SortedMap<String, ObjectId> refs = new TreeMap<>();
        listingRefs = true;
        try (FetchConnection connection = transport.openFetch()) {
            for (Ref ref : connection.getRefs()) {
                ObjectId id = ref.getObjectId();
                if (id != null) {
                    refs.put(ref.getName(), id);
                }
            }
        }
        listingRefs = false;
        return refs;
    }

    private static void fetch(Transport transport, String branch) throws IOException {
        transport.fetch(
                NullProgressMonitor.INSTANCE,
                List.of(new RefSpec("+refs/heads/" + branch + ":refs/remotes/origin/" + branch)));
    }

    @FunctionalInterface
    private interface TransportAction<T> {
        T run(Repository repository, Transport transport) throws IOException, ProblemException;
    }

    @FunctionalInterface
    private interface Operation<T> {
        T run() throws ProblemException, InterruptedException;
    }

    /**
     * Runs the operation. If the cache is unreadable, for example after a power failure, deletes it and fetches
     * everything again.
     */
    private synchronized <T> T withCacheRecovery(Operation<T> operation) throws ProblemException, InterruptedException {
        try {
            return operation.run();
        } catch (ProblemException e) {
            if (listingRefs || !POSSIBLE_CACHE_CORRUPTION.contains(e.problem().code())) {
                throw e;
            }
            LOG.info("recreating the local clone {} after an error: {}", cacheFolder, e.toString());
            deleteCache();
            return operation.run();
        }
    }

    private void deleteCache() throws ProblemException {
        try {
            FileUtils.delete(cacheFolder.toFile(), FileUtils.RECURSIVE | FileUtils.SKIP_MISSING | FileUtils.RETRY);
        } catch (IOException e) {
            throw FileErrors.unwritable(cacheFolder, e);
        }
    }

    private synchronized <T> T withTransport(boolean writing, TransportAction<T> action)
            throws ProblemException, InterruptedException {
        try (Repository repository = open();
                Transport transport = Transport.open(repository, new URIish(url))) {
            transport.setTimeout((int) scale.apply(IDLE_TIMEOUT).toSeconds());
            authentication.configure(transport);
            return action.run(repository, transport);
        } catch (IOException | URISyntaxException | RuntimeException e) {
            if (Thread.interrupted()) {
                throw (InterruptedException)
                        new InterruptedException("interrupted during a Git operation on " + url).initCause(e);
            }
            ProblemException failure = new GitErrorMapper(url, authentication.problemArgs(), writing).translate(e);
            throw DEPENDS_ON_ROUTE.contains(failure.problem().code())
                    ? userSettings.explain(failure.problem(), url).asException(e)
                    : failure;
        }
    }

    private Repository open() throws IOException, ProblemException {
        listingRefs = false;
        // JGit writes the config file last, so a clone without one was only partly initialized.
        boolean initialized = existsAndIsNotEmpty(Constants.HEAD) && existsAndIsNotEmpty(Constants.CONFIG);
        if (!initialized) {
            deleteCache();
        }
        Repository repository = new FileRepositoryBuilder()
                .setGitDir(cacheFolder.toFile())
                .setBare()
                .build();
        if (!initialized) {
            Files.createDirectories(cacheFolder);
            repository.create(true);
        }
        return repository;
    }

    private boolean existsAndIsNotEmpty(String name) throws IOException {
        Path file = cacheFolder.resolve(name);
        return Files.exists(file) && Files.size(file) > 0;
    }
}

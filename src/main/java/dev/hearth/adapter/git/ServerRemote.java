// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.git;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.Retry;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.GitRemote;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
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

/** A repository at a server, with a copy of ours beside it that has no work tree. */
final class ServerRemote implements GitRemote {
    private static final Logger LOG = LoggerFactory.getLogger(ServerRemote.class);
    private static final int TIMEOUT_SECONDS = 30;
    /** What {@link Failure} makes of an exception that no server's word explains. */
    private static final Set<ProblemCode> SUSPECT = EnumSet.of(ProblemCode.GIT_UNREACHABLE, ProblemCode.GIT_FOLDER);

    private final String url;
    private final Door door;
    private final Path copy;
    /** Whether the server is asked for its branches: what fails then is not our copy's fault. */
    private boolean asking;

    ServerRemote(String url, Door door, Path copy) {
        this.url = url;
        this.door = door;
        this.copy = copy;
    }

    @Override
    public SortedMap<String, String> heads() throws ProblemException, InterruptedException {
        return conversation(false, (repository, transport) -> heads(refs(transport)));
    }

    @Override
    public SortedMap<String, String> files(String branch) throws ProblemException, InterruptedException {
        return look(branch).files();
    }

    @Override
    public Sight look(String branch) throws ProblemException, InterruptedException {
        return renewed(() -> conversation(false, (repository, transport) -> {
            SortedMap<String, ObjectId> refs = refs(transport);
            ObjectId head = refs.get(Constants.R_HEADS + branch);
            if (head == null) {
                return new Sight(heads(refs), new TreeMap<>());
            }
            // What our copy has of it is whole: a pack that was cut off is never taken in.
            if (!repository.getObjectDatabase().has(head)) {
                fetch(transport, branch);
            }
            return new Sight(heads(refs), new Trees(repository).files(head));
        }));
    }

    /** Opening a push already asks for the right to write: many deploy keys only read. */
    @Override
    public void mayWrite() throws ProblemException, InterruptedException {
        conversation(true, (repository, transport) -> {
            transport.openPush().close();
            return true;
        });
    }

    @Override
    public SortedMap<String, String> beginning() throws ProblemException, InterruptedException {
        SortedMap<String, ObjectId> refs = conversation(false, (repository, transport) -> refs(transport));
        Optional<String> first = heads(refs).entrySet().stream()
                .filter(head -> head.getValue().equals(ObjectId.toString(refs.get(Constants.HEAD))))
                .map(Map.Entry::getKey)
                .findFirst();
        return first.isPresent() ? files(first.get()) : new TreeMap<>();
    }

    @Override
    public String commit(String branch, Map<String, String> put, List<String> remove, String message)
            throws ProblemException, InterruptedException {
        return renewed(() -> push(branch, put, remove, message));
    }

    private String push(String branch, Map<String, String> put, List<String> remove, String message)
            throws ProblemException, InterruptedException {
        SortedMap<String, ObjectId> refs = conversation(false, (repository, transport) -> {
            SortedMap<String, ObjectId> found = refs(transport);
            if (!found.isEmpty()) {
                transport.fetch(
                        NullProgressMonitor.INSTANCE, List.of(new RefSpec("+refs/heads/*:refs/remotes/origin/*")));
            }
            return found;
        });
        ObjectId head = refs.get(Constants.R_HEADS + branch);
        // a branch that is made begins where the repository's own begins, so that it can be merged
        ObjectId parent = Optional.ofNullable(head)
                .or(() -> Optional.ofNullable(refs.get(Constants.HEAD)))
                .orElse(null);
        return conversation(true, (repository, transport) -> {
            Optional<ObjectId> made = new Trees(repository).commit(parent, put, remove, message);
            if (made.isEmpty() && head != null) {
                return head.name();
            }
            ObjectId wanted = made.or(() -> Optional.ofNullable(parent)).orElseThrow();
            RemoteRefUpdate update = new RemoteRefUpdate(
                    repository,
                    (String) null,
                    wanted,
                    Constants.R_HEADS + branch,
                    false,
                    null,
                    Optional.ofNullable(head).orElse(ObjectId.zeroId()));
            transport.push(NullProgressMonitor.INSTANCE, List.of(update));
            judge(update, branch);
            return wanted.name();
        });
    }

    private void judge(RemoteRefUpdate update, String branch) throws ProblemException {
        String words = update.getMessage() == null ? update.getStatus().name() : update.getMessage();
        switch (update.getStatus()) {
            case OK, UP_TO_DATE -> {}
            case REJECTED_NONFASTFORWARD, REJECTED_REMOTE_CHANGED ->
                throw Problem.blocking(ProblemCode.GIT_MOVED, Map.of("url", url, "branch", branch))
                        .detail(words)
                        .retry(Retry.SOON)
                        .asException();
            default ->
                throw Problem.blocking(ProblemCode.GIT_READ_ONLY, Map.of("url", url, "branch", branch))
                        .detail(words)
                        .asException();
        }
    }

    @Override
    public Optional<String> publicKey() throws ProblemException {
        return door.publicKey();
    }

    @Override
    public Map<String, Secret> readCredential() throws ProblemException {
        Map<String, Secret> all = new TreeMap<>(door.credential());
        all.put("type", Secret.of("git"));
        all.put("url", Secret.of(url));
        return all;
    }

    @Override
    public Optional<String> hostKey() throws ProblemException {
        return door.hostKey();
    }

    @Override
    public void close() {
        // each conversation closes its own
    }

    private static SortedMap<String, String> heads(SortedMap<String, ObjectId> refs) {
        SortedMap<String, String> heads = new TreeMap<>();
        refs.forEach((name, id) -> {
            if (name.startsWith(Constants.R_HEADS)) {
                heads.put(name.substring(Constants.R_HEADS.length()), id.name());
            }
        });
        return heads;
    }

    private SortedMap<String, ObjectId> refs(Transport transport) throws IOException {
        SortedMap<String, ObjectId> refs = new TreeMap<>();
        asking = true;
        try (FetchConnection connection = transport.openFetch()) {
            for (Ref ref : connection.getRefs()) {
                ObjectId id = ref.getObjectId();
                if (id != null) {
                    refs.put(ref.getName(), id);
                }
            }
        }
        asking = false;
        return refs;
    }

    private static void fetch(Transport transport, String branch) throws IOException {
        transport.fetch(
                NullProgressMonitor.INSTANCE,
                List.of(new RefSpec("+refs/heads/" + branch + ":refs/remotes/origin/" + branch)));
    }

    @FunctionalInterface
    private interface Talk<T> {
        T with(Repository repository, Transport transport) throws IOException, ProblemException;
    }

    @FunctionalInterface
    private interface Work<T> {
        T done() throws ProblemException, InterruptedException;
    }

    /** Our copy is a cache: where it cannot be read, as after a power cut, all of it is fetched again. */
    private synchronized <T> T renewed(Work<T> work) throws ProblemException, InterruptedException {
        try {
            return work.done();
        } catch (ProblemException e) {
            if (asking || !SUSPECT.contains(e.problem().code())) {
                throw e;
            }
            LOG.info("{} is made anew: {}", copy, e.toString());
            forget();
            return work.done();
        }
    }

    private void forget() throws ProblemException {
        try {
            FileUtils.delete(copy.toFile(), FileUtils.RECURSIVE | FileUtils.SKIP_MISSING | FileUtils.RETRY);
        } catch (IOException e) {
            throw new ProblemException(
                    Problem.blocking(ProblemCode.STORE_UNWRITABLE, Map.of("path", copy.toString()))
                            .detail(e.toString()),
                    e);
        }
    }

    private synchronized <T> T conversation(boolean writing, Talk<T> talk)
            throws ProblemException, InterruptedException {
        try (Repository repository = open();
                Transport transport = Transport.open(repository, new URIish(url))) {
            transport.setTimeout(TIMEOUT_SECONDS);
            door.prepare(transport);
            return talk.with(repository, transport);
        } catch (IOException | URISyntaxException | RuntimeException e) {
            if (Thread.interrupted()) {
                throw (InterruptedException) new InterruptedException("stopped while talking to " + url).initCause(e);
            }
            throw new Failure(url, door.facts(), writing).translate(e);
        }
    }

    private Repository open() throws IOException, ProblemException {
        asking = false;
        // JGit writes the settings last
        boolean made = written(Constants.HEAD) && written(Constants.CONFIG);
        if (!made) {
            forget();
        }
        Repository repository =
                new FileRepositoryBuilder().setGitDir(copy.toFile()).setBare().build();
        if (!made) {
            Files.createDirectories(copy);
            repository.create(true);
        }
        return repository;
    }

    private boolean written(String name) throws IOException {
        Path file = copy.resolve(name);
        return Files.exists(file) && Files.size(file) > 0;
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.component.argocd;

import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.manifest.SealedSecretSpec;
import dev.hearth.manifest.YamlDocuments;
import dev.hearth.port.GitRemote;
import dev.hearth.provision.common.context.GitOpsRepository;
import dev.hearth.provision.component.argocd.manifest.GitOpsLayout;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;

/**
 * Commits plan changes to the repository that Hearth wrote earlier. The user's edits are kept.
 *
 * @param commitLock makes parallel steps take turns, because each commit rewrites the index that it has just read
 */
record ManagedGitOpsRepository(PlannedGitRepository repository, BranchClaim claim, Lock commitLock)
        implements GitOpsRepository {
    ManagedGitOpsRepository(PlannedGitRepository repository, BranchClaim claim) {
        this(repository, claim, new ReentrantLock());
    }

    @Override
    public Map<ObjectRef, FileState> statesForUpdate(List<TrackedObject> objects)
            throws ProblemException, InterruptedException {
        try (GitRemote git = repository.open()) {
            SortedMap<String, String> files = git.files(repository.branch());
            ManagedFileIndex index = readIndex(files);
            Map<ObjectRef, FileState> states = new HashMap<>();
            for (TrackedObject each : objects) {
                states.put(each.desired().ref(), index.stateForUpdate(path(each), content(each.desired()), files));
            }
            return states;
        }
    }

    @Override
    public Map<ObjectRef, Merge> merge(List<TrackedObject> objects) throws ProblemException, InterruptedException {
        try (GitRemote git = repository.open()) {
            CustomizedFiles customized = customizedFiles(git);
            Map<ObjectRef, Merge> merges = new HashMap<>();
            for (TrackedObject each : objects) {
                customized
                        .merge(path(each), content(each.desired()))
                        .flatMap(result -> result.conflict().isPresent()
                                ? Optional.of(new Merge(each.desired(), result.conflict()))
                                : result.merge()
                                        .plannedFields(each.desired())
                                        .map(fields -> new Merge(fields, Optional.empty())))
                        .ifPresent(merge -> merges.put(each.desired().ref(), merge));
            }
            return merges;
        }
    }

    private CustomizedFiles customizedFiles(GitRemote git) throws ProblemException, InterruptedException {
        SortedMap<String, String> files = git.files(repository.branch());
        return new CustomizedFiles(git, repository.branch(), files, readIndex(files));
    }

    /**
     * Finds the objects' files by file name alone. An object that is missing from the cluster has no annotation that
     * names its Application, and the file name is unambiguous because no object belongs to two Applications.
     */
    @Override
    public Set<ObjectRef> removed(List<ObjectRef> objects) throws ProblemException, InterruptedException {
        try (GitRemote git = repository.open()) {
            SortedMap<String, String> files = git.files(repository.branch());
            Set<Path> deletedFiles = readIndex(files).checksums().keySet().stream()
                    .filter(path -> !files.containsKey(path))
                    .map(path -> Path.of(path).getFileName())
                    .collect(Collectors.toSet());
            return objects.stream()
                    .filter(ref -> deletedFiles.contains(
                            Path.of(GitOpsLayout.path("any", ref)).getFileName()))
                    .collect(Collectors.toSet());
        }
    }

    @Override
    public List<TrackedObject> findOutdated(List<KubernetesManifest> objects)
            throws ProblemException, InterruptedException {
        try (GitRemote git = repository.open()) {
            SortedMap<String, String> files = git.files(repository.branch());
            ManagedFileIndex index = readIndex(files);
            // An Application's directory has the name of the Application.
            Set<String> applications = index.checksums().keySet().stream()
                    .map(path -> path.split("/", -1))
                    .filter(parts -> parts.length > 1)
                    .map(parts -> parts[parts.length - 2])
                    .collect(Collectors.toSet());
            return objects.stream()
                    .flatMap(object -> applications.stream().map(name -> new TrackedObject(name, object)))
                    .filter(each -> index.checksums().containsKey(path(each)))
                    .filter(each ->
                            index.stateForUpdate(path(each), content(each.desired()), files) == FileState.OUTDATED)
                    .toList();
        }
    }

    @Override
    public void write(List<TrackedObject> objects) throws ProblemException, InterruptedException {
        commitLock.lockInterruptibly();
        try (GitRemote git = repository.open()) {
            Map<String, String> changed = objects.stream()
                    .collect(Collectors.toMap(
                            ManagedGitOpsRepository::path,
                            each -> content(each.desired()),
                            (one, same) -> same,
                            TreeMap::new));
            CustomizedFiles customized = customizedFiles(git);
            claim.requireOwned(git, repository.branch());
            git.commit(
                    repository.branch(),
                    customized.index().filesAfterWriting(changed, customized.mergeAll(changed)),
                    List.of(),
                    "Update " + countManifests(objects.size()) + " to match the plan of " + claim.cluster());
        } finally {
            commitLock.unlock();
        }
    }

    @Override
    public Map<ObjectRef, FileState> statesForRemoval(List<ObsoleteObject> objects)
            throws ProblemException, InterruptedException {
        try (GitRemote git = repository.open()) {
            SortedMap<String, String> files = git.files(repository.branch());
            ManagedFileIndex index = readIndex(files);
            return objects.stream()
                    .collect(Collectors.toMap(ObsoleteObject::ref, each -> index.stateForRemoval(path(each), files)));
        }
    }

    @Override
    public void remove(List<ObsoleteObject> objects) throws ProblemException, InterruptedException {
        commitLock.lockInterruptibly();
        try (GitRemote git = repository.open()) {
            List<String> paths =
                    objects.stream().map(ManagedGitOpsRepository::path).toList();
            ManagedFileIndex index = readIndex(git.files(repository.branch()));
            claim.requireOwned(git, repository.branch());
            git.commit(
                    repository.branch(),
                    index.filesAfterRemoving(paths),
                    paths,
                    "Remove " + countManifests(objects.size()) + " that the plan of " + claim.cluster()
                            + " no longer includes");
        } finally {
            commitLock.unlock();
        }
    }

    /**
     * Reads the index of Hearth's files. Returns an empty index if the branch belongs to another cluster, so that
     * nothing in that branch is changed.
     */
    private ManagedFileIndex readIndex(SortedMap<String, String> files) throws ProblemException {
        return ManagedFileIndex.read(files, claim).orElse(ManagedFileIndex.empty(claim));
    }

    private static String countManifests(int count) {
        return count + (count == 1 ? " manifest" : " manifests");
    }

    private static String path(ObsoleteObject object) {
        return GitOpsLayout.path(object.application(), object.ref());
    }

    private static String path(TrackedObject object) {
        return GitOpsLayout.path(object.application(), object.desired().ref());
    }

    /**
     * Returns the content of an object's file, as {@link GitTreeBuilder} would produce it. A SealedSecret is stored in
     * the form in which it is read back from the cluster.
     */
    private static String content(KubernetesManifest desired) {
        boolean sealed = desired.ref().kind().equals(SealedSecretSpec.KIND);
        return sealed
                ? GitOpsLayout.exportSealedSecret(new LiveObject(desired.ref(), YamlDocuments.mutableContent(desired)))
                        .yaml()
                : desired.yaml();
    }
}

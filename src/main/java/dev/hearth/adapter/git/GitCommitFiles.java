// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.git;

import dev.hearth.domain.checksum.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.eclipse.jgit.dircache.DirCache;
import org.eclipse.jgit.dircache.DirCacheBuilder;
import org.eclipse.jgit.dircache.DirCacheEntry;
import org.eclipse.jgit.lib.CommitBuilder;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.treewalk.TreeWalk;
import org.jspecify.annotations.Nullable;

/** Reads the files of a commit and creates new commits without a work tree. */
record GitCommitFiles(Repository repository) {
    /**
     * The Kubernetes API accepts no object larger than this, so a larger file cannot be a manifest that needs
     * comparing.
     */
    private static final int MAX_FILE_BYTES = 3 * 1024 * 1024;

    SortedMap<String, String> files(ObjectId commit) throws IOException {
        SortedMap<String, String> files = new TreeMap<>();
        try (RevWalk walk = new RevWalk(repository);
                TreeWalk tree = new TreeWalk(repository)) {
            tree.addTree(walk.parseCommit(commit).getTree());
            tree.setRecursive(true);
            while (tree.next()) {
                if (FileMode.REGULAR_FILE.equals(tree.getRawMode(0))
                        || FileMode.EXECUTABLE_FILE.equals(tree.getRawMode(0))) {
                    files.put(tree.getPathString(), readText(tree.getObjectReader(), tree.getObjectId(0)));
                }
            }
        }
        return files;
    }

    /** Returns the version of a file with the given SHA-256 in the commit or its ancestors. */
    Optional<String> findVersion(@Nullable ObjectId head, String path, String sha256) throws IOException {
        if (head == null) {
            return Optional.empty();
        }
        Set<ObjectId> seen = new HashSet<>();
        try (RevWalk walk = new RevWalk(repository)) {
            walk.markStart(walk.parseCommit(head));
            for (RevCommit commit : walk) {
                try (TreeWalk file = TreeWalk.forPath(walk.getObjectReader(), path, commit.getTree())) {
                    if (file != null
                            && file.getFileMode(0).getObjectType() == Constants.OBJ_BLOB
                            && seen.add(file.getObjectId(0))) {
                        String text = readText(walk.getObjectReader(), file.getObjectId(0));
                        if (Sha256.hexOf(text).equals(sha256)) {
                            return Optional.of(text);
                        }
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static String readText(ObjectReader reader, ObjectId file) throws IOException {
        return reader.getObjectSize(file, Constants.OBJ_BLOB) > MAX_FILE_BYTES
                ? ""
                : new String(reader.open(file).getCachedBytes(), StandardCharsets.UTF_8);
    }

    /** @return the new commit, or empty if its tree would equal the parent's */
    Optional<ObjectId> commit(@Nullable ObjectId parent, Map<String, String> put, List<String> remove, String message)
            throws IOException {
        try (ObjectInserter inserter = repository.newObjectInserter();
                RevWalk walk = new RevWalk(repository)) {
            ObjectId tree = writeTree(parent, put, remove, inserter, walk);
            if (parent != null && walk.parseCommit(parent).getTree().equals(tree)) {
                return Optional.empty();
            }
            CommitBuilder commit = new CommitBuilder();
            commit.setTreeId(tree);
            if (parent != null) {
                commit.setParentId(parent);
            }
            PersonIdent author = new PersonIdent("Hearth", "hearth@localhost");
            commit.setAuthor(author);
            commit.setCommitter(author);
            commit.setMessage(message);
            ObjectId commitId = inserter.insert(commit);
            inserter.flush();
            return Optional.of(commitId);
        }
    }

    private ObjectId writeTree(
            @Nullable ObjectId parent,
            Map<String, String> put,
            List<String> remove,
            ObjectInserter inserter,
            RevWalk walk)
            throws IOException {
        DirCache index = DirCache.newInCore();
        DirCacheBuilder builder = index.builder();
        if (parent != null) {
            try (TreeWalk parentTree = new TreeWalk(repository)) {
                parentTree.addTree(walk.parseCommit(parent).getTree());
                parentTree.setRecursive(true);
                while (parentTree.next()) {
                    String path = parentTree.getPathString();
                    if (!put.containsKey(path) && !remove.contains(path)) {
                        builder.add(entry(path, parentTree.getFileMode(0), parentTree.getObjectId(0)));
                    }
                }
            }
        }
        for (Map.Entry<String, String> file : put.entrySet()) {
            builder.add(entry(
                    file.getKey(),
                    FileMode.REGULAR_FILE,
                    inserter.insert(Constants.OBJ_BLOB, file.getValue().getBytes(StandardCharsets.UTF_8))));
        }
        builder.finish();
        return index.writeTree(inserter);
    }

    private static DirCacheEntry entry(String path, FileMode mode, ObjectId content) {
        DirCacheEntry entry = new DirCacheEntry(path);
        entry.setFileMode(mode);
        entry.setObjectId(content);
        return entry;
    }
}

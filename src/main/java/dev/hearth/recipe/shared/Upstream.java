// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.shared;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Download;
import dev.hearth.manifest.Bundle;
import dev.hearth.manifest.Documents;
import dev.hearth.port.Artifacts;
import dev.hearth.port.KnownSums;
import dev.hearth.port.Manifest;
import dev.hearth.port.Transfer;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What upstream publishes, as objects, and what Hearth makes of it. The download step brought the files to the desktop
 * and checked them; a look at a cluster that another computer built brings what it needs to compare. Some are large and
 * a cluster is looked at again and again: what was made of them is kept, in memory and beside the files.
 */
public final class Upstream {
    private final Artifacts artifacts;
    private final List<Download> files;
    private SoftReference<Made> made = new SoftReference<>(null);

    /** What is applied of the objects of each file, in the files' order; it may edit them. */
    @FunctionalInterface
    public interface Install {
        List<Manifest> of(List<List<Map<String, Object>>> files);
    }

    private record Made(List<String> sums, Object dependsOn, List<Manifest> manifests) {}

    public Upstream(Artifacts artifacts, Download... files) {
        this.artifacts = artifacts;
        this.files = List.of(files);
    }

    /**
     * @param dependsOn all that the manifests depend on beside the files, as a value that says all of itself as text
     * @throws ProblemException as {@link #read}
     */
    public synchronized List<Manifest> manifests(Object dependsOn, Install install)
            throws ProblemException, InterruptedException {
        List<String> sums = new ArrayList<>();
        for (Download file : files) {
            sums.add(fetched(artifacts, file).sha256());
        }
        Made before = made.get();
        if (before != null && before.sums().equals(sums) && before.dependsOn().equals(dependsOn)) {
            return before.manifests();
        }
        String question = KnownSums.sum(List.of(sums.toString(), dependsOn.toString()));
        Optional<List<Manifest>> kept = artifacts.made(question).map(Bundle::read);
        Made now = new Made(sums, dependsOn, kept.isPresent() ? kept.get() : made(question, install));
        made = new SoftReference<>(now);
        return now.manifests();
    }

    private List<Manifest> made(String question, Install install) throws ProblemException, InterruptedException {
        List<List<Map<String, Object>>> objects = new ArrayList<>();
        for (Download file : files) {
            objects.add(read(artifacts, file));
        }
        List<Manifest> manifests = List.copyOf(install.of(objects));
        artifacts.keep(question, () -> Bundle.text(manifests));
        return manifests;
    }

    /** @throws ProblemException as {@link Artifacts#fetch} when the file is not there, MANIFEST_UNREADABLE */
    public static List<Map<String, Object>> read(Artifacts artifacts, Download download)
            throws ProblemException, InterruptedException {
        try {
            return Documents.parse(Files.readString(fetched(artifacts, download).file()));
        } catch (IOException | IllegalArgumentException e) {
            throw new ProblemException(
                    Problem.blocking(
                                    ProblemCode.MANIFEST_UNREADABLE,
                                    Map.of("file", download.name(), "url", download.url()))
                            .detail(String.valueOf(e.getMessage())),
                    e);
        }
    }

    private static Artifacts.Fetched fetched(Artifacts artifacts, Download download)
            throws ProblemException, InterruptedException {
        Optional<Artifacts.Fetched> there = artifacts.cached(download);
        return there.isPresent() ? there.get() : artifacts.fetch(download, Transfer.ignored());
    }
}

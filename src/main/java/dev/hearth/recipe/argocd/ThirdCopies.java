// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.argocd;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.platform.MoreCopies;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.GitRemote;
import dev.hearth.recipe.shared.Outside;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Commits that three nodes make sense of, for the repository that the plan names: looked for, and made when somebody
 * wants them.
 */
public final class ThirdCopies {
    private ThirdCopies() {}

    /** Empty with fewer than three nodes; without a repository there is Argo CD alone. */
    public static List<MoreCopies> look(ClusterSpec spec, Outside outside)
            throws ProblemException, InterruptedException {
        List<MoreCopies> offers = new ArrayList<>();
        Optional<Repository> repository = repository(spec, outside);
        if (repository.isPresent()) {
            try (GitRemote git = repository.get().open()) {
                offers.addAll(MoreCopies.in(git.files(repository.get().branch())));
            }
        }
        if (MoreCopies.forArgoCd(spec.platform(), spec.nodes().size())) {
            offers.add(new MoreCopies(MoreCopies.What.ARGOCD, List.of()));
        }
        return List.copyOf(offers);
    }

    /**
     * Makes the commit on the branch as it is now, never by force.
     *
     * @param what the owner's files have; Argo CD's follow the plan
     * @return the commit; empty when nothing asks for two any more
     * @throws ProblemException as {@link GitRemote}
     */
    public static Optional<String> push(ClusterSpec spec, MoreCopies.What what, Outside outside)
            throws ProblemException, InterruptedException {
        Optional<Repository> repository = repository(spec, outside);
        if (repository.isEmpty()) {
            return Optional.empty();
        }
        try (GitRemote git = repository.get().open()) {
            SortedMap<String, String> files = git.files(repository.get().branch());
            Optional<MoreCopies> copies = MoreCopies.in(files).stream()
                    .filter(each -> each.what() == what)
                    .findFirst();
            return copies.isEmpty()
                    ? Optional.empty()
                    : Optional.of(git.commit(
                            repository.get().branch(), copies.get().changed(files), List.of(), message(what)));
        }
    }

    private static String message(MoreCopies.What what) {
        return switch (what) {
            case POSTGRES -> "Run PostgreSQL three times, now that there are three nodes";
            case VOLUMES -> "Keep new volumes three times, now that there are three nodes";
            case ARGOCD -> throw new IllegalArgumentException("a run writes Hearth's own files");
        };
    }

    private static Optional<Repository> repository(ClusterSpec spec, Outside outside) {
        PlatformSpec platform = spec.platform();
        return platform == null
                        || platform.git() instanceof GitTarget.None
                        || spec.nodes().size() < MoreCopies.NODES
                ? Optional.empty()
                : Optional.of(new Repository(
                        platform.git(), outside.git(), outside.safe().folder()));
    }
}

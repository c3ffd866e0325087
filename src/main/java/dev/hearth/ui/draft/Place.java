// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.draft;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.ClusterStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Where the open draft is kept. A draft that gets another name takes its place along; while it cannot have that name it
 * stays where it is, or goes to a free place, so that neither it nor another cluster is lost. Nor is what others store
 * there meanwhile. For several threads.
 */
final class Place {
    private final ClusterStore store;
    private Optional<String> kept = Optional.empty();
    /** Needs no saving; empty when it is to be tried again. */
    private Optional<ClusterDraft> last = Optional.empty();
    /** What is there, as far as is known here. */
    private Optional<ClusterDraft> there = Optional.empty();
    /** Where the drafts were kept that were open before this one. */
    private final List<Optional<String>> before = new CopyOnWriteArrayList<>();

    Place(ClusterStore store) {
        this.store = store;
    }

    /**
     * A draft that is opened needs no saving until it changes, also when a file says something else than what is there.
     *
     * @param stored what is kept of it; empty for one that is not kept yet
     */
    synchronized void open(ClusterDraft draft, Optional<ClusterDraft> stored) {
        before.add(kept);
        kept = stored.map(ClusterDraft::name);
        last = stored.map(any -> draft);
        there = stored;
    }

    /** From now on it is to be saved. Returns whether it was not. */
    synchronized boolean claim() {
        boolean other = last.isPresent() && !last.equals(there);
        last = other ? Optional.empty() : last;
        return other;
    }

    /** As far as is known here. */
    synchronized Optional<ClusterDraft> there() {
        return there;
    }

    /** Whether the draft is what is there, as far as is known here. */
    synchronized boolean shows(ClusterDraft draft) {
        return last.equals(there) && there.filter(draft::equals).isPresent();
    }

    /** What others have stored there since; empty when they have not. */
    synchronized Optional<ClusterDraft> news() throws ProblemException {
        Optional<ClusterDraft> now = kept.isPresent() ? stored(kept.get()) : Optional.empty();
        return now.equals(there) ? Optional.empty() : now;
    }

    /** Empty when there is nothing, or nothing that can be read. */
    private Optional<ClusterDraft> stored(String name) throws ProblemException {
        try {
            return Optional.of(store.load(name));
        } catch (ProblemException e) {
            if (e.problem().code() == ProblemCode.STORE_MISSING || e.problem().code() == ProblemCode.STORE_CORRUPT) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** How many drafts were open before this one. Does not wait while another thread saves. */
    int number() {
        return before.size();
    }

    synchronized Optional<String> kept(int number) {
        return number < before.size() ? before.get(number) : kept;
    }

    /** @return why the draft cannot have its name; it is saved all the same */
    synchronized Optional<Problem> save(ClusterDraft draft) throws ProblemException {
        if (last.filter(draft::equals).isPresent()) {
            return Optional.empty();
        }
        if (news().filter(other -> !other.equals(draft)).isPresent()) {
            throw Problem.blocking(ProblemCode.STORE_CHANGED, Map.of("found", kept.orElse("")))
                    .asException();
        }
        Optional<Problem> held = kept.isEmpty() ? create(draft) : keep(draft, kept.get());
        // A draft that is not where it belongs is tried again with the next save.
        last = held.isEmpty() ? Optional.of(draft) : Optional.empty();
        there = kept.map(name -> name.strip().equals(draft.name().strip()) ? draft : draft.withName(name));
        return held;
    }

    private Optional<Problem> keep(ClusterDraft draft, String name) throws ProblemException {
        if (draft.name().strip().equals(name.strip())) {
            store.save(draft);
            return Optional.empty();
        }
        try {
            store.rename(name, draft);
            kept = Optional.of(draft.name());
            return Optional.empty();
        } catch (ProblemException e) {
            if (e.problem().code() == ProblemCode.STORE_MISSING) {
                return create(draft);
            }
            store.save(draft.withName(name));
            return Optional.of(e.problem().with("kept", name));
        }
    }

    private Optional<Problem> create(ClusterDraft draft) throws ProblemException {
        Optional<Problem> refused = tryCreate(draft);
        for (int number = 2; kept.isEmpty() && refused.isPresent(); number++) {
            tryCreate(draft.withName(
                    (draft.name().isBlank() ? "unnamed" : draft.name().strip()) + "-" + number));
        }
        // That a name is missing is said already.
        return refused.filter(any -> !draft.name().isBlank()).map(problem -> problem.with("kept", kept.orElse("")));
    }

    private Optional<Problem> tryCreate(ClusterDraft draft) throws ProblemException {
        try {
            kept = Optional.empty();
            store.create(draft);
            kept = Optional.of(draft.name());
            return Optional.empty();
        } catch (ProblemException e) {
            if (e.problem().code() == ProblemCode.STORE_NAME_TAKEN) {
                return Optional.of(e.problem());
            }
            throw e;
        }
    }
}

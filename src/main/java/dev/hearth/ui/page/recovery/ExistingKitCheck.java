// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.recovery;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.RecoveryKitStore;
import dev.hearth.ui.wizard.BackgroundTask;
import dev.hearth.ui.wizard.PageContext;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/**
 * Checks for an existing recovery kit at a path. Decrypting one takes a second or two, so this happens when a field is
 * left and not while the user types.
 */
public final class ExistingKitCheck {
    private final PageContext context;
    private final RecoveryKitStore recoveryKits;
    private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(State.none());
    private Optional<BackgroundTask> running = Optional.empty();

    ExistingKitCheck(PageContext context, RecoveryKitStore recoveryKits) {
        this.recoveryKits = recoveryKits;
        this.context = context;
    }

    public ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    /** Starts the check, unless the same file was already checked with the same passphrase. */
    void check(Optional<Request> request) {
        if (request.equals(state.get().request())) {
            return;
        }
        reset();
        request.ifPresent(target -> {
            BackgroundTask work = new BackgroundTask(context.background(), context.ui());
            running = Optional.of(work);
            state.set(new State(Phase.CHECKING, request, Collections.emptySortedSet(), Optional.empty()));
            work.run(() -> {
                State result = inspect(target);
                work.publish(() -> state.set(result));
            });
        });
    }

    private State inspect(Request request) {
        Optional<Request> checked = Optional.of(request);
        try {
            if (!recoveryKits.exists(request.file())) {
                return new State(Phase.ABSENT, checked, Collections.emptySortedSet(), Optional.empty());
            }
            if (request.passphrase().isEmpty()) {
                return new State(Phase.LOCKED, checked, Collections.emptySortedSet(), Optional.empty());
            }
            Optional<Map<String, Secret>> files =
                    recoveryKits.readFiles(request.file(), request.passphrase().get());
            return new State(
                    files.isPresent() ? Phase.OPEN : Phase.ABSENT,
                    checked,
                    Collections.unmodifiableSortedSet(
                            new TreeSet<>(files.orElse(Map.of()).keySet())),
                    Optional.empty());
        } catch (ProblemException e) {
            return new State(Phase.FAILED, checked, Collections.emptySortedSet(), Optional.of(e.problem()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return State.none();
        }
    }

    void reset() {
        running.ifPresent(BackgroundTask::cancel);
        running = Optional.empty();
        state.set(State.none());
    }

    public enum Phase {
        NONE,
        CHECKING,
        /** The file does not exist. */
        ABSENT,
        /** The file exists, but no passphrase has been entered. */
        LOCKED,
        OPEN,
        FAILED
    }

    /** All inputs on which the result depends. */
    public record Request(Path file, Optional<Secret> passphrase) {}

    /**
     * @param request the checked input
     * @param files the names of the files in the kit
     */
    public record State(Phase phase, Optional<Request> request, SortedSet<String> files, Optional<Problem> problem) {
        static State none() {
            return new State(Phase.NONE, Optional.empty(), Collections.emptySortedSet(), Optional.empty());
        }
    }
}

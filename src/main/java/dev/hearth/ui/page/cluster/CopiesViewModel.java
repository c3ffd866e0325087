// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.platform.MoreCopies;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.text.Texts;
import dev.hearth.ui.wizard.PageContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

/**
 * Prepared commits that three nodes make sense of: looked for once, after the first look at a cluster, pushed or
 * declined by the user. A repository that does not answer is told of by the steps that need it. Used on the window's
 * thread alone.
 */
public final class CopiesViewModel {
    private static final State NOTHING = new State(List.of(), false, Optional.empty(), Optional.empty());

    private final PageContext context;
    private final ObjectProperty<State> state = new SimpleObjectProperty<>(NOTHING);
    private Optional<ClusterSpec> of = Optional.empty();
    private Runnable planned = () -> {};

    /**
     * What is offered.
     *
     * @param busy whether one of them is being answered
     * @param pushed the commit that was made last
     * @param problem why it was not made
     */
    record State(List<MoreCopies> offers, boolean busy, Optional<String> pushed, Optional<Problem> problem) {}

    @FunctionalInterface
    private interface Task {
        State done() throws ProblemException, InterruptedException;
    }

    public CopiesViewModel(PageContext context, ClusterViewModel cluster) {
        this.context = context;
        cluster.lookedAtProperty().subscribe(at -> {
            Optional<ClusterSpec> spec = cluster.specProperty().getValue();
            if (at.isPresent() && !spec.equals(of)) {
                of = spec;
                state.set(NOTHING);
                spec.filter(some -> some.nodes().size() >= MoreCopies.NODES)
                        .ifPresent(some -> run(
                                some,
                                () -> new State(offers(some), false, Optional.empty(), Optional.empty()),
                                problem -> NOTHING));
            }
        });
    }

    /** @param next shows what another plan changes */
    public void onPlanned(Runnable next) {
        planned = next;
    }

    ObservableValue<State> stateProperty() {
        return state;
    }

    Texts texts() {
        return context.texts();
    }

    /** What follows the plan is asked for there; the user sees what that changes before it is done. */
    void push(MoreCopies copies) {
        if (copies.what() == MoreCopies.What.ARGOCD) {
            if (!state.get().busy()) {
                state.set(new State(without(copies), false, Optional.empty(), Optional.empty()));
                context.draft()
                        .edit(draft -> draft.withPlatform(draft.platform().withHighAvailability("yes")));
                planned.run();
            }
            return;
        }
        answer(copies, spec -> context.bench().operations().pushCopies(spec, copies.what()));
    }

    /** Never offers it again for this cluster. */
    void decline(MoreCopies copies) {
        answer(copies, spec -> {
            context.bench().operations().declineCopies(spec, copies.what());
            return Optional.empty();
        });
    }

    @FunctionalInterface
    private interface Answer {
        Optional<String> given(ClusterSpec spec) throws ProblemException, InterruptedException;
    }

    private void answer(MoreCopies copies, Answer answer) {
        State before = state.get();
        if (before.busy() || of.isEmpty()) {
            return;
        }
        ClusterSpec spec = of.get();
        List<MoreCopies> left = without(copies);
        state.set(new State(before.offers(), true, Optional.empty(), Optional.empty()));
        run(
                spec,
                () -> new State(left, false, answer.given(spec), Optional.empty()),
                problem -> new State(before.offers(), false, Optional.empty(), Optional.of(problem)));
    }

    private List<MoreCopies> offers(ClusterSpec spec) throws ProblemException, InterruptedException {
        List<MoreCopies> all = context.bench().operations().copies(spec);
        boolean grown = Grown.is(context.bench().past(spec.name()));
        return all.stream()
                .filter(copies -> grown || copies.what() != MoreCopies.What.ARGOCD)
                .toList();
    }

    private List<MoreCopies> without(MoreCopies answered) {
        return state.get().offers().stream()
                .filter(each -> !each.equals(answered))
                .toList();
    }

    private void run(ClusterSpec spec, Task task, Function<Problem, State> failed) {
        context.background().execute(() -> {
            try {
                tell(spec, task.done());
            } catch (ProblemException e) {
                tell(spec, failed.apply(e.problem()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void tell(ClusterSpec spec, State found) {
        context.ui().execute(() -> {
            if (of.equals(Optional.of(spec))) {
                state.set(found);
            }
        });
    }
}

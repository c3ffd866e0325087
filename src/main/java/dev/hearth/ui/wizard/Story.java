// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import dev.hearth.domain.problem.Problem;
import dev.hearth.ui.Workbench.Mishap;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.draft.Withheld;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/**
 * How far somebody who practises has come: something goes wrong, Hearth names it, it is mended, and the way goes on. On
 * the window's thread.
 */
final class Story {
    /** Where the story is. */
    enum Chapter {
        BEGIN,
        CHOSEN,
        NAMED,
        MENDED,
        /** The cluster was built, and nothing is wrong with it. */
        STANDS
    }

    private static final Set<PageId> AFTERWARDS = EnumSet.of(PageId.DONE, PageId.CLUSTER);

    /**
     * What there is to tell.
     *
     * @param mishap what goes wrong, the last that was chosen and still does
     * @param named what Hearth said of it
     */
    record Told(Chapter chapter, Optional<Mishap> mishap, Optional<Problem> named) {}

    private final List<Mishap> mishaps;
    private final DraftModel draft;
    private final WizardViewModel wizard;
    private final ReadOnlyObjectWrapper<Told> told =
            new ReadOnlyObjectWrapper<>(new Told(Chapter.BEGIN, Optional.empty(), Optional.empty()));
    /** What was made to go wrong, the last one last, and what was known to be wrong before. */
    private final SequencedMap<Mishap, Set<Problem>> chosen = new LinkedHashMap<>();

    Story(List<Mishap> mishaps, DraftModel draft, WizardViewModel wizard) {
        this.mishaps = mishaps;
        this.draft = draft;
        this.wizard = wizard;
        for (PageId id : wizard.pageIds()) {
            wizard.page(id).problems().addListener((all, was, is) -> listen());
            // A run has begun or ended.
            wizard.page(id).mayGoBack().addListener((all, was, is) -> listen());
        }
        wizard.currentProperty().addListener((all, was, is) -> listen());
        draft.draftProperty().addListener((all, was, is) -> listen());
        draft.keptProperty().addListener((all, was, is) -> listen());
    }

    List<Mishap> mishaps() {
        return mishaps;
    }

    ReadOnlyObjectProperty<Told> toldProperty() {
        return told.getReadOnlyProperty();
    }

    long wrong() {
        return mishaps.stream().filter(Mishap::on).count();
    }

    /** Whether it can go wrong now, and be met: a plan that is being run is not changed. */
    boolean possible(Mishap mishap) {
        return mishap.possible()
                && (wizard.currentPage().mayGoBack().getValue()
                        || mishap.prepared(draft.get()).equals(draft.get()));
    }

    /** Whoever makes something go wrong that is off the usual way is led there, with all that it takes filled in. */
    void set(Mishap mishap, boolean on) {
        if (mishap.on() == on) {
            return;
        }
        if (on) {
            if (wizard.currentPage().mayGoBack().getValue()) {
                draft.edit(mishap::prepared);
                mishap.scene()
                        .flatMap(PageId::of)
                        .filter(page -> page != wizard.currentProperty().get())
                        .ifPresent(wizard::skipTo);
            }
            chosen.putLast(mishap, problems().collect(Collectors.toSet()));
        }
        mishap.set(on, draft.get());
        if (on) {
            told.set(new Told(Chapter.CHOSEN, Optional.of(mishap), Optional.empty()));
        } else if (wrong() == 0) {
            told.set(new Told(Chapter.MENDED, told.get().mishap(), told.get().named()));
        } else {
            listen();
        }
    }

    /** All that goes wrong. */
    void mend() {
        mishaps.stream().filter(Mishap::on).forEach(mishap -> set(mishap, false));
    }

    /** What the keychain says is in no page's way, and so is not among theirs. */
    private Stream<Problem> problems() {
        return Stream.concat(
                wizard.pageIds().stream()
                        .filter(wizard::reached)
                        .flatMap(id -> wizard.page(id).problems().getValue().stream()),
                draft.keptProperty().get().problem().stream());
    }

    /**
     * A cluster that stands has its own story. What Hearth says may pass, as while a machine restarts, and what it says
     * then counts; Hearth itself may have mended it, too.
     */
    private void listen() {
        mishaps.stream()
                .filter(mishap -> mishap.on() && !mishap.meets(draft.get()))
                .findFirst()
                .ifPresent(left -> set(left, false));
        Told now = told.get();
        if (wrong() == 0 && AFTERWARDS.contains(wizard.currentProperty().get())) {
            Optional<Problem> open =
                    wizard.currentPage().problems().getValue().stream().findFirst();
            if (open.isEmpty() || now.mishap().isEmpty()) {
                told.set(new Told(open.isEmpty() ? Chapter.STANDS : Chapter.NAMED, Optional.empty(), open));
                return;
            }
        }
        if (now.chapter() == Chapter.MENDED
                && now.named()
                        .filter(said -> problems().noneMatch(said::equals))
                        .isPresent()) {
            // It was looked at again, and Hearth says it no more.
            told.set(new Told(Chapter.BEGIN, Optional.empty(), Optional.empty()));
            return;
        }
        if (now.mishap().isEmpty() || now.chapter() == Chapter.MENDED) {
            return;
        }
        Optional<Map.Entry<Mishap, Set<Problem>>> newest = chosen.sequencedEntrySet().reversed().stream()
                .filter(each -> each.getKey().on())
                .findFirst();
        if (newest.isPresent()) {
            // What nobody has entered yet is not what goes wrong.
            Optional<Problem> named = problems()
                    .filter(problem -> newest.get().getKey().named(problem)
                            && !Withheld.empty(problem)
                            && !newest.get().getValue().contains(problem))
                    .findFirst();
            told.set(
                    new Told(named.isPresent() ? Chapter.NAMED : Chapter.CHOSEN, newest.map(Map.Entry::getKey), named));
        } else {
            told.set(new Told(Chapter.MENDED, now.mishap(), now.named()));
        }
    }
}

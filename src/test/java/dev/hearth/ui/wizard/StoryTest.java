// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.problem.Field;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.ui.Workbench.Mishap;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.draft.Kept;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.wizard.Story.Chapter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import org.junit.jupiter.api.Test;

class StoryTest {
    private static final Problem TAKEN =
            Problem.blocking(ProblemCode.VIP_TAKEN, Map.of("vip", "192.168.5.200", "mac", "b8:27:eb:99:00:aa"));
    private static final Problem OLD = Problem.blocking(ProblemCode.KIT_KEPT_NOWHERE, Map.of("found", "~/kit"));
    private final ObjectProperty<List<Problem>> problems = new SimpleObjectProperty<>(List.of(OLD));
    private final ObjectProperty<Boolean> free = new SimpleObjectProperty<>(true);
    private final Mishap vip = new Switch("vip-taken");
    private final Mishap slow = new Switch("slow-join");
    private final ObjectProperty<List<Problem>> later = new SimpleObjectProperty<>(List.of());
    private final DraftModel draft = new DraftModel(new FakeWorkbench()::check, ClusterDraft.empty());
    private final WizardViewModel wizard = new WizardViewModel(
            draft, List.of(new Page(PageId.NODES, problems, free), new Page(PageId.CLUSTER, later, free)));
    private final Story story = new Story(List.of(vip, slow), draft, wizard);

    private static class Switch implements Mishap {
        private final String id;
        private boolean on;

        Switch(String id) {
            this.id = id;
        }

        @Override
        public String id() {
            return id;
        }

        @Override
        public boolean on() {
            return on;
        }

        @Override
        public void set(boolean wanted, ClusterDraft plan) {
            on = wanted;
        }
    }

    private record Page(PageId id, ObservableValue<List<Problem>> problems, ObservableValue<Boolean> mayGoBack)
            implements PageLogic {}

    private Chapter chapter() {
        return story.toldProperty().get().chapter();
    }

    @Test
    void whatWasMadeToGoWrongIsNamedAndMended() {
        assertEquals(Chapter.BEGIN, chapter());
        story.set(vip, true);
        assertEquals(Chapter.CHOSEN, chapter());
        problems.set(List.of(OLD));
        assertEquals(Chapter.CHOSEN, chapter(), "what was wrong before is another story");
        problems.set(List.of(OLD, TAKEN));
        assertEquals(Chapter.NAMED, chapter());
        assertEquals(Optional.of(TAKEN), story.toldProperty().get().named());
        story.mend();
        assertEquals(Chapter.MENDED, chapter());
        assertEquals(0, story.wrong());
        problems.set(List.of(TAKEN));
        assertEquals(Chapter.MENDED, chapter(), "until it was looked at again");
        problems.set(List.of());
        assertEquals(Chapter.BEGIN, chapter());
        story.set(slow, true);
        assertEquals(Chapter.CHOSEN, chapter());
    }

    @Test
    void whatPassesByItselfIsNotWhatIsNamed() {
        Problem away = Problem.blocking(ProblemCode.API_UNREACHABLE, Map.of("address", "192.168.5.200"));
        story.set(vip, true);
        problems.set(List.of(OLD, away));
        assertEquals(Optional.of(away), story.toldProperty().get().named());
        problems.set(List.of(OLD));
        assertEquals(Chapter.CHOSEN, chapter());
        problems.set(List.of(OLD, TAKEN));
        assertEquals(Optional.of(TAKEN), story.toldProperty().get().named());
        problems.set(List.of(OLD));
        vip.set(false, draft.get());
        problems.set(List.of());
        assertEquals(Chapter.MENDED, chapter(), "by Hearth itself, in a run that goes well");
    }

    @Test
    void onlyWhatWasMadeToGoWrongIsNamed() {
        Mishap exact = new Switch("git-host-key-changed") {
            @Override
            public boolean named(Problem problem) {
                return problem.code() == ProblemCode.GIT_HOST_KEY_CHANGED;
            }
        };
        story.set(vip, true);
        problems.set(List.of(Problem.blocking(ProblemCode.FIELD_EMPTY, Map.of("field", "place"))));
        assertEquals(Chapter.CHOSEN, chapter(), "what nobody has entered yet went wrong by no mishap");
        story.set(exact, true);
        problems.set(List.of(TAKEN));
        assertEquals(Chapter.CHOSEN, chapter(), "that is another one");
        problems.set(
                List.of(TAKEN, Problem.blocking(ProblemCode.GIT_HOST_KEY_CHANGED, Map.of("host", "git.example.com"))));
        assertEquals(Chapter.NAMED, chapter());
    }

    @Test
    void whoeverMakesSomethingGoWrongIsLedToItWithAllThatItTakes() {
        Mishap there = new Switch("node-check") {
            @Override
            public Optional<Field> scene() {
                return Optional.of(Field.of("nodes"));
            }

            @Override
            public ClusterDraft prepared(ClusterDraft now) {
                return now.withName("prepared");
            }
        };
        wizard.lead(PageId.CLUSTER);
        story.set(there, true);
        assertEquals(PageId.NODES, wizard.currentProperty().get());
        assertEquals("prepared", draft.get().name());
        free.set(false);
        draft.edit(now -> now.withName("runs"));
        story.set(there, false);
        assertFalse(story.possible(there), "a plan that is being run is not changed");
        assertTrue(story.possible(vip));
    }

    @Test
    void whoeverPlansAWayOutHasMendedIt() {
        Mishap there = new Switch("vip-taken") {
            @Override
            public boolean meets(ClusterDraft plan) {
                return plan.name().equals("old");
            }
        };
        Story told = new Story(List.of(there), draft, wizard);
        draft.edit(now -> now.withName("old"));
        told.set(there, true);
        assertEquals(Chapter.CHOSEN, told.toldProperty().get().chapter());
        draft.edit(now -> now.withName("new"));
        assertEquals(Chapter.MENDED, told.toldProperty().get().chapter());
        assertFalse(there.on(), "or it could not be chosen again");
    }

    @Test
    void whatTheKeychainSaysIsHeardThoughItIsInNobodysWay() {
        Problem silent = Problem.warning(ProblemCode.KEYCHAIN_SILENT, Map.of());
        story.set(vip, true);
        draft.keptProperty().set(new Kept(true, 0, Optional.of(silent)));
        assertEquals(Optional.of(silent), story.toldProperty().get().named());
    }

    @Test
    void oneThingThatIsMendedIsNotAll() {
        story.set(vip, true);
        story.set(slow, true);
        story.set(slow, false);
        assertEquals(Chapter.CHOSEN, chapter());
        assertEquals(1, story.wrong());
        story.mend();
        assertEquals(Chapter.MENDED, chapter());
    }

    @Test
    void whatIsTakenBackIsNotToldOfAnyMore() {
        story.set(vip, true);
        problems.set(List.of(OLD, TAKEN));
        story.set(slow, true);
        assertEquals(Optional.of(slow), story.toldProperty().get().mishap());
        assertEquals(Chapter.CHOSEN, chapter());
        story.set(slow, false);
        assertEquals(Optional.of(vip), story.toldProperty().get().mishap());
        assertEquals(Optional.of(TAKEN), story.toldProperty().get().named(), "and what Hearth said of it");
        story.set(slow, true);
        story.set(vip, false);
        assertEquals(Optional.of(slow), story.toldProperty().get().mishap());
    }

    @Test
    void aClusterThatStandsIsTheBeginningOfMore() {
        story.set(vip, true);
        story.mend();
        wizard.lead(PageId.CLUSTER);
        assertEquals(Chapter.STANDS, chapter());
        later.set(List.of(OLD));
        assertEquals(Chapter.NAMED, chapter(), "what nobody chose, too");
        later.set(List.of());
        assertEquals(Chapter.STANDS, chapter());
        story.set(slow, true);
        later.set(List.of(TAKEN));
        assertEquals(Chapter.NAMED, chapter());
        story.mend();
        assertEquals(Chapter.MENDED, chapter(), "until the cluster was looked at again");
        later.set(List.of());
        assertEquals(Chapter.STANDS, chapter());
    }
}

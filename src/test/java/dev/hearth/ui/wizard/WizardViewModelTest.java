// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.problem.Problem;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.kit.FakeWorkbench;
import java.util.ArrayList;
import java.util.List;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import org.junit.jupiter.api.Test;

class WizardViewModelTest {
    private final List<PageId> left = new ArrayList<>();

    private final class Page implements PageLogic {
        private final PageId id;

        Page(PageId id) {
            this.id = id;
        }

        @Override
        public PageId id() {
            return id;
        }

        @Override
        public ObservableValue<List<Problem>> problems() {
            return new SimpleObjectProperty<>(List.of());
        }

        @Override
        public void left() {
            left.add(id);
        }
    }

    @Test
    void aPageHearsThatItIsLeftForANewBeginningToo() {
        WizardViewModel wizard = new WizardViewModel(
                new DraftModel(new FakeWorkbench()::check, ClusterDraft.empty()),
                List.of(new Page(PageId.WELCOME), new Page(PageId.RUN)));
        wizard.lead(PageId.RUN);
        wizard.restart(PageId.WELCOME);
        assertEquals(List.of(PageId.WELCOME, PageId.RUN), left);
    }

    @Test
    void aClusterThatStandsWasBuilt() {
        WizardViewModel wizard = new WizardViewModel(
                new DraftModel(new FakeWorkbench()::check, ClusterDraft.empty()),
                List.of(
                        new Page(PageId.REVIEW),
                        new Page(PageId.RUN),
                        new Page(PageId.DONE),
                        new Page(PageId.CLUSTER)));
        wizard.reopen(List.of(PageId.REVIEW), PageId.REVIEW);
        assertEquals(StepState.EMPTY, wizard.stateOf(PageId.RUN).get());
        wizard.reopen(List.of(PageId.REVIEW, PageId.DONE), PageId.CLUSTER);
        assertEquals(StepState.VALID, wizard.stateOf(PageId.RUN).get());
    }
}

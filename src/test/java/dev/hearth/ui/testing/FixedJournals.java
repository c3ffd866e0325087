// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.application.run.JournalStore;
import dev.hearth.engine.state.JournalEntry;
import java.util.List;
import java.util.function.Function;

/** Read-only journals whose history a test supplies. */
public record FixedJournals(Function<String, List<JournalEntry>> histories) implements JournalStore {
    @Override
    public OpenJournal open(String cluster) {
        throw new AssertionError("this test does not expect a journaled run");
    }

    @Override
    public List<JournalEntry> history(String cluster) {
        return histories.apply(cluster);
    }
}

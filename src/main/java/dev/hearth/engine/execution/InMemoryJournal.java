// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.execution;

import dev.hearth.engine.state.JournalEntry;
import java.util.ArrayList;
import java.util.List;

/** A journal that is not persisted, for dry runs and Practice mode. */
public final class InMemoryJournal implements Journal {
    private final List<JournalEntry> stored = new ArrayList<>();

    @Override
    public synchronized void append(List<JournalEntry> entries) {
        stored.addAll(entries);
    }

    @Override
    public synchronized List<JournalEntry> read() {
        return List.copyOf(stored);
    }
}

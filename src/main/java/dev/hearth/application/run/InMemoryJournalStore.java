// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application.run;

import dev.hearth.engine.execution.InMemoryJournal;
import dev.hearth.engine.state.JournalEntry;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps journals for the lifetime of the process. */
public final class InMemoryJournalStore implements JournalStore {
    private final Map<String, InMemoryJournal> journals = new ConcurrentHashMap<>();

    @Override
    public OpenJournal open(String cluster) {
        return new OpenJournal(journals.computeIfAbsent(cluster, name -> new InMemoryJournal()), () -> {});
    }

    @Override
    public List<JournalEntry> history(String cluster) {
        return journals.getOrDefault(cluster, new InMemoryJournal()).read();
    }
}

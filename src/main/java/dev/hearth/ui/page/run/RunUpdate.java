// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.application.run.LogLine;
import dev.hearth.engine.state.JournalEntry;

/** An update from a run. Events and output lines share one queue, so that they keep their order. */
sealed interface RunUpdate {
    record Happened(JournalEntry entry) implements RunUpdate {}

    record OutputLine(LogLine line) implements RunUpdate {}
}

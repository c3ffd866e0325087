// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.state;

import java.time.Instant;

/**
 * An event with its sequence number and timestamp, as stored in the journal.
 *
 * @param seq starts at 1 and has no gaps within a run
 */
public record JournalEntry(long seq, Instant at, RunEvent event) {}

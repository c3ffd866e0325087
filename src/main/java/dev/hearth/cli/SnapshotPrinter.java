// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.domain.cluster.EtcdSnapshotListing;
import java.time.Instant;

/**
 * Prints snapshots as a table or as JSON lines. Names need no escaping, because they contain only letters, digits, dots
 * and dashes.
 */
record SnapshotPrinter(Terminal terminal) {
    void print(EtcdSnapshotListing snapshots, Instant at, boolean json) {
        if (json) {
            snapshots
                    .all()
                    .forEach(each -> terminal.printLine(
                            "{\"at\":\"%s\",\"event\":\"snapshot\",\"node\":\"%s\",\"name\":\"%s\",\"bytes\":%d,\"made\":\"%s\",\"by\":\"%s\"}"
                                    .formatted(
                                            at,
                                            each.node(),
                                            each.name(),
                                            each.bytes(),
                                            each.createdAt(),
                                            each.origin().id())));
        } else if (snapshots.all().isEmpty()) {
            terminal.printMessage("snapshot.none");
        } else {
            terminal.printMessage("cli.snapshots.head");
            snapshots
                    .all()
                    .forEach(each -> terminal.printLine("%-51s %-13s %10.1f MB %-21s %s"
                            .formatted(
                                    each.name(),
                                    each.node(),
                                    each.bytes() / 1e6,
                                    each.createdAt(),
                                    terminal.texts()
                                            .get("snapshot.by." + each.origin().id()))));
        }
    }
}

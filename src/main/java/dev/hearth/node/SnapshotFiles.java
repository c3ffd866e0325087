// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import dev.hearth.domain.cluster.Snapshot;
import dev.hearth.domain.problem.ProblemException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The snapshots of etcd in a server's own folder, and its own data. */
final class SnapshotFiles {
    private SnapshotFiles() {}

    static List<Snapshot> parse(String node, String output) throws ProblemException {
        Survey survey = Survey.parse(node, output);
        return Stream.concat(
                        survey.words("now").stream().map(words -> read(node, Snapshot.now(node), words)),
                        survey.words("snapshot").stream()
                                .filter(words -> words.length == 3 && words[2].matches("[A-Za-z0-9._-]+"))
                                .map(words -> read(node, words[2], words)))
                .flatMap(Optional::stream)
                .toList();
    }

    /** @param words size and time */
    private static Optional<Snapshot> read(String node, String name, String[] words) {
        return words.length > 1 && words[0].matches("[0-9]{1,18}") && words[1].matches("[0-9]{1,12}")
                ? Optional.of(new Snapshot(
                        node, name, Long.parseLong(words[0]), Instant.ofEpochSecond(Long.parseLong(words[1]))))
                : Optional.empty();
    }
}

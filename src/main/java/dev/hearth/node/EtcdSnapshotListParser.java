// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import dev.hearth.domain.cluster.EtcdSnapshot;
import dev.hearth.domain.problem.ProblemException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Parses the output of {@link EtcdSnapshotCommands#list}: a server's etcd snapshot files and its live etcd database.
 */
final class EtcdSnapshotListParser {
    private EtcdSnapshotListParser() {}

    static List<EtcdSnapshot> parse(String node, String output) throws ProblemException {
        ScriptOutput values = ScriptOutput.parse(node, output);
        return Stream.concat(
                        values.fields("now").stream()
                                .map(fields -> parseEntry(node, EtcdSnapshot.currentStateName(node), fields)),
                        values.fields("snapshot").stream()
                                .filter(fields -> fields.length == 3 && fields[2].matches("[A-Za-z0-9._-]+"))
                                .map(fields -> parseEntry(node, fields[2], fields)))
                .flatMap(Optional::stream)
                .toList();
    }

    /** @param fields the size and the modification time */
    private static Optional<EtcdSnapshot> parseEntry(String node, String name, String[] fields) {
        return fields.length > 1
                ? Optional.of(new EtcdSnapshot(
                        node, name, Long.parseLong(fields[0]), Instant.ofEpochSecond(Long.parseLong(fields[1]))))
                : Optional.empty();
    }
}

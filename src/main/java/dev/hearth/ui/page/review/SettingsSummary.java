// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeRole;
import dev.hearth.domain.network.AddressPlan;
import dev.hearth.ui.page.review.PlatformSummary.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the network and the nodes as the user entered them. */
final class SettingsSummary {
    private SettingsSummary() {}

    static List<Row> network(ClusterSpec spec) {
        AddressPlan addresses = spec.addresses();
        List<Row> rows = new ArrayList<>(List.of(
                new Row("subnet", addresses.lan().subnet().toString()),
                new Row("vip", addresses.vip().toString())));
        if (spec.platform() != null) {
            rows.add(new Row("pool", addresses.pool().toString()));
            rows.add(new Row("ingress", addresses.traefik().toString()));
        }
        return rows;
    }

    /** Returns the cluster's name and one row for each role that a node has. */
    static List<Row> nodes(ClusterSpec spec) {
        return Stream.of(
                        new Row("name", spec.name()),
                        new Row("servers", nodesWithRole(spec, NodeRole.SERVER)),
                        new Row("agents", nodesWithRole(spec, NodeRole.AGENT)))
                .filter(row -> !row.text().isEmpty())
                .toList();
    }

    /** A no-break space keeps each name on the same line as its IP. */
    private static String nodesWithRole(ClusterSpec spec, NodeRole role) {
        return spec.nodes().stream()
                .filter(node -> node.role() == role)
                .map(node -> node.name() + "\u00a0(" + node.address() + ")")
                .collect(Collectors.joining(", "));
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.message.EnumIds;
import dev.hearth.i18n.Texts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Describes the account that Hearth uses on each machine and the privileges that it has. */
record PermissionsText(Texts texts) {
    private enum Elevation {
        /** Logs in as root and needs no sudo. */
        ROOT,
        PASSWORD,
        /** Uses passwordless sudo. */
        PASSWORDLESS;

        static Elevation forAccess(SshAccess access) {
            return access.user().equals("root") ? ROOT : access.sudoPassword() == null ? PASSWORDLESS : PASSWORD;
        }
    }

    private record Login(String user, Elevation elevation) {}

    /** Describes all nodes, grouping those with the same login. */
    List<String> describe(ClusterSpec spec) {
        Map<Login, List<String>> nodesByLogin = new LinkedHashMap<>();
        for (NodeSpec node : spec.nodes()) {
            nodesByLogin
                    .computeIfAbsent(
                            new Login(node.access().user(), Elevation.forAccess(node.access())),
                            login -> new ArrayList<>())
                    .add(node.name());
        }
        List<String> lines = new ArrayList<>();
        nodesByLogin.forEach((login, nodes) -> lines.add(texts.get(
                "review.permissions." + EnumIds.of(login.elevation()),
                Map.of(
                        "user",
                        login.user(),
                        "nodes",
                        nodes.size() > 1 && nodes.size() == spec.nodes().size()
                                ? texts.get("review.permissions.all", Map.of("count", String.valueOf(nodes.size())))
                                : String.join(", ", nodes)))));
        return List.copyOf(lines);
    }

    /** Describes the account briefly, for a node's heading. */
    String describe(NodeSpec node) {
        Elevation elevation = Elevation.forAccess(node.access());
        return texts.get(
                elevation == Elevation.ROOT ? "review.permissions.as-root" : "review.permissions.as-user",
                Map.of("user", node.access().user()));
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.preflight;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraft.Node;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.domain.problem.Problem;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.ui.page.nodes.ssh.SshProblemFields;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Maps a finding to the field of the draft that it concerns, on any page. Most findings concern the machine itself and
 * have no field.
 */
public final class FindingFieldMapper {
    /** The pseudo-field that represents the list of checks. */
    public static final FieldPath CHECKS = FieldPath.of("checks");

    private final SshProblemFields ssh;

    FindingFieldMapper(SshProblemFields ssh) {
        this.ssh = ssh;
    }

    static boolean isOnNodesPage(Problem problem) {
        FieldPath field = problem.field();
        return field != null && !field.path().startsWith("network.");
    }

    List<Problem> attachToFields(Finding finding, ClusterDraft draft, ClusterSpec spec) {
        @Nullable Problem problem = finding.problem();
        if (problem == null) {
            return List.of();
        }
        int index = spec.nodes().stream().map(node -> node.name()).toList().indexOf(finding.node());
        if (index < 0 || index >= draft.nodes().size()) {
            return clusterFieldPath(problem).map(path -> problem.withField(FieldPath.of(path))).stream()
                    .toList();
        }
        Node node = draft.nodes().get(index);
        return switch (problem.code()) {
            case PREFLIGHT_HOSTNAME_TWICE, PREFLIGHT_MACHINE_ID_TWICE, PREFLIGHT_MAC_TWICE ->
                List.of(problem.withField(FieldPath.node(index, "host")));
            case PREFLIGHT_ADDRESS, NODE_ADDRESS_MISSING ->
                List.of(problem.withField(FieldPath.node(index, node.address().isBlank() ? "host" : "address")));
            case PREFLIGHT_CLUSTER_NETWORK -> List.of(problem.withField(FieldPath.of("network.subnet")));
            default ->
                ssh.attachToFields(problem, index, node, spec.nodes().get(index).access());
        };
    }

    private static Optional<String> clusterFieldPath(Problem problem) {
        return switch (problem.code()) {
            case PREFLIGHT_VIP_TAKEN -> Optional.of("network.vip");
            case PREFLIGHT_POOL_TAKEN -> Optional.of("network.pool");
            default -> Optional.empty();
        };
    }
}

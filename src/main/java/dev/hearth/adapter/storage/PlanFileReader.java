// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraft.Advanced;
import dev.hearth.domain.cluster.ClusterDraft.Network;
import dev.hearth.domain.cluster.ClusterDraft.Node;
import dev.hearth.domain.cluster.ClusterDraft.Ssh;
import dev.hearth.domain.cluster.PreflightDecisions;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.port.PlanFileStore;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.yaml.snakeyaml.nodes.MappingNode;

/** Converts the YAML of a plan file to a draft. Values are kept exactly as written. */
final class PlanFileReader {
    private PlanFileReader() {}

    static PlanFileStore.ReadResult read(MappingNode root) {
        List<Problem> problems = new ArrayList<>();
        PlanFileSection plan = new PlanFileSection(root, "", PlanFileKeys.ROOT_WITH_ALIASES, problems);
        checkSchema(plan.text("schema"), problems);
        ClusterDraft draft = new ClusterDraft(
                plan.text("name"),
                readNetwork(plan.section("network", PlanFileKeys.NETWORK)),
                readSsh(plan.section("ssh", PlanFileKeys.SSH)),
                plan.sections("nodes", PlanFileKeys.NODE).stream()
                        .map(PlanFileReader::readNode)
                        .toList(),
                PlatformSectionReader.read(plan),
                readAdvanced(plan.section("advanced", PlanFileKeys.ADVANCED)),
                new PreflightDecisions(new HashSet<>(plan.texts("accepted")), readRemediations(plan)));
        return new PlanFileStore.ReadResult(draft, problems);
    }

    /** Returns whether the schema version is one that only a newer Hearth supports. */
    static boolean isNewerSchema(String schema) {
        return schema.matches("[0-9]{1,9}") && Integer.parseInt(schema) > PlanFileKeys.SCHEMA;
    }

    /** Returns the value of the top-level schema key without validating anything else. */
    static String readSchema(MappingNode root) {
        return new PlanFileSection(root, "", PlanFileKeys.ROOT_WITH_ALIASES, new ArrayList<>()).text("schema");
    }

    private static void checkSchema(String found, List<Problem> problems) {
        String required = String.valueOf(PlanFileKeys.SCHEMA);
        // A missing schema means version 1, so that a minimal plan is valid.
        if (!found.isEmpty() && !found.equals(required)) {
            problems.add(Problem.blocking(ProblemCode.FIELD_INVALID, Map.of("found", found, "required", required))
                    .withField(FieldPath.of("schema")));
        }
    }

    private static Network readNetwork(PlanFileSection section) {
        return new Network(
                section.text("subnet"),
                section.text("gateway"),
                section.joinedText("dns"),
                section.joinedText("dhcp"),
                section.text("vip"),
                section.joinedText("pool"),
                section.text("traefik"),
                section.text("api-name"),
                section.joinedText("reserved"));
    }

    private static Ssh readSsh(PlanFileSection section) {
        return new Ssh(
                section.text("user"),
                section.text("port"),
                section.text("login"),
                section.text("key"),
                section.text("sudo"),
                section.text("jump"));
    }

    private static Node readNode(PlanFileSection section) {
        return new Node(
                section.text("name"),
                section.text("host"),
                section.text("address"),
                section.text("role"),
                section.text("interface"),
                readSsh(section.section("ssh", PlanFileKeys.SSH)),
                section.text("adopted"));
    }

    private static Advanced readAdvanced(PlanFileSection section) {
        return new Advanced(
                section.text("mirror"),
                section.text("releases"),
                section.text("order"),
                section.lists("registries"),
                new ClusterDraft.Acme(
                        section.text("acme-staging"), section.text("acme-production"), section.text("acme-ca")));
    }

    private static Set<String> readRemediations(PlanFileSection plan) {
        Set<String> ids = new HashSet<>(plan.texts("remediate"));
        ids.addAll(plan.texts(PlanFileKeys.REMEDIATE_ALIAS));
        return ids;
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import dev.hearth.adapter.YamlTree;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraft.Advanced;
import dev.hearth.domain.cluster.ClusterDraft.Network;
import dev.hearth.domain.cluster.ClusterDraft.Ssh;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.resolver.Resolver;

/** Writes a draft as a plan file in the style of a handwritten one, omitting unset values. */
final class PlanFileWriter {
    private static final String HEADER =
            "# A cluster, as Hearth builds it: hearth apply THIS-FILE. No secret belongs in here.\n";
    private static final char NO_BREAK_SPACE = 0xA0;
    private static final Resolver RESOLVER = new Resolver();

    private PlanFileWriter() {}

    static String write(ClusterDraft draft) {
        Map<String, Node> root = new LinkedHashMap<>();
        root.put("schema", scalar(String.valueOf(PlanFileKeys.SCHEMA)));
        put(root, "name", draft.name());
        put(root, "network", network(draft.network()));
        put(root, "ssh", ssh(draft.ssh()));
        put(root, "nodes", list(draft.nodes().stream().map(PlanFileWriter::node).toList(), FlowStyle.BLOCK));
        putPlatform(root, draft.platform());
        put(root, "advanced", advanced(draft.advanced()));
        put(root, "accepted", scalarList(draft.decisions().accepted()));
        put(root, "remediate", scalarList(draft.decisions().remediations()));
        return HEADER + YamlTree.toYaml(mapping(root));
    }

    private static Node network(Network network) {
        Map<String, Node> keys = new LinkedHashMap<>();
        put(keys, "subnet", network.subnet());
        put(keys, "gateway", network.gateway());
        put(keys, "dns", dnsServers(network.dns()));
        put(keys, "dhcp", network.dhcp());
        put(keys, "reserved", network.reserved());
        put(keys, "vip", network.vip());
        put(keys, "pool", network.pool());
        put(keys, "traefik", network.traefik());
        put(keys, "api-name", network.apiName());
        return mapping(keys);
    }

    private static Node ssh(Ssh ssh) {
        Map<String, Node> keys = new LinkedHashMap<>();
        put(keys, "user", ssh.user());
        put(keys, "port", ssh.port());
        put(keys, "login", ssh.login());
        put(keys, "key", ssh.key());
        put(keys, "sudo", ssh.sudo());
        put(keys, "jump", ssh.jump());
        return mapping(keys);
    }

    static Node node(ClusterDraft.Node node) {
        Map<String, Node> keys = new LinkedHashMap<>();
        put(keys, "name", node.name());
        put(keys, "host", node.host());
        put(keys, "address", node.address());
        put(keys, "role", node.role());
        put(keys, "interface", node.networkInterface());
        put(keys, "ssh", ssh(node.ssh()));
        put(keys, "adopted", node.adopted());
        return mapping(keys);
    }

    private static void putPlatform(Map<String, Node> root, ClusterDraft.Platform platform) {
        put(root, "scope", platform.scope());
        put(root, "certificates", certificates(platform.certificates()));
        ClusterDraft.Git git = platform.git();
        put(
                root,
                "git",
                scalarMapping(
                        PlanFileKeys.GIT, git.kind(), git.location(), git.branch(), git.key(), git.user(), git.ca()));
        ClusterDraft.Recovery recovery = platform.recovery();
        put(
                root,
                "recovery",
                scalarMapping(PlanFileKeys.RECOVERY, recovery.file(), recovery.backupLocation(), recovery.restore()));
        put(
                root,
                "services",
                list(
                        platform.services().stream()
                                .map(service -> scalarMapping(
                                        PlanFileKeys.SERVICE,
                                        service.name(),
                                        service.address(),
                                        service.port(),
                                        service.scheme()))
                                .toList(),
                        FlowStyle.BLOCK));
        put(root, "argo-cd", scalarMapping(PlanFileKeys.ARGO_CD, platform.highAvailability()));
    }

    private static Node certificates(ClusterDraft.Certificates certificates) {
        ClusterDraft.Route53 route53 = certificates.route53();
        ClusterDraft.Rfc2136 rfc2136 = certificates.rfc2136();
        Map<String, Node> keys = new LinkedHashMap<>();
        put(keys, "domain", certificates.domain());
        put(keys, "email", certificates.email());
        put(keys, "provider", certificates.provider());
        put(
                keys,
                "route53",
                scalarMapping(PlanFileKeys.ROUTE53, route53.accessKeyId(), route53.zone(), route53.region()));
        put(
                keys,
                "rfc2136",
                scalarMapping(PlanFileKeys.RFC2136, rfc2136.server(), rfc2136.keyName(), rfc2136.algorithm()));
        ClusterDraft.AcmeDns acmeDns = certificates.acmeDns();
        put(keys, "acme-dns", scalarMapping(PlanFileKeys.ACME_DNS, acmeDns.server(), acmeDns.username()));
        put(keys, "challenge-cname", certificates.dns01().challengeCname());
        put(keys, "dns-over-https", certificates.dns01().dnsOverHttps());
        return mapping(keys);
    }

    /** Returns a mapping of scalars, in the order of the keys. */
    private static Node scalarMapping(List<String> names, String... values) {
        Map<String, Node> keys = new LinkedHashMap<>();
        for (int i = 0; i < values.length; i++) {
            put(keys, names.get(i), values[i]);
        }
        return mapping(keys);
    }

    private static Node advanced(Advanced advanced) {
        Map<String, Node> registries = new LinkedHashMap<>();
        advanced.registries().forEach((name, endpoints) -> registries.put(name, scalarList(endpoints)));
        Map<String, Node> keys = new LinkedHashMap<>();
        put(keys, "mirror", advanced.mirror());
        put(keys, "releases", advanced.releases());
        put(keys, "order", advanced.order());
        put(keys, "registries", mapping(registries));
        put(keys, "acme-staging", advanced.acme().staging());
        put(keys, "acme-production", advanced.acme().production());
        put(keys, "acme-ca", advanced.acme().ca());
        return mapping(keys);
    }

    /**
     * Returns the DNS servers as a YAML list if reading that list gives back the entered text, and as a single scalar
     * otherwise.
     */
    private static Node dnsServers(String typed) {
        List<String> servers =
                Arrays.stream(typed.split(",", -1)).map(String::strip).toList();
        boolean plain = servers.stream().noneMatch(String::isEmpty)
                && String.join(", ", servers).equals(typed);
        return plain ? scalarList(servers) : scalar(typed);
    }

    private static void put(Map<String, Node> keys, String key, String value) {
        put(keys, key, scalar(value));
    }

    private static void put(Map<String, Node> keys, String key, Node value) {
        boolean present = switch (value) {
            case ScalarNode scalar -> !scalar.getValue().isEmpty();
            case SequenceNode list -> !list.getValue().isEmpty();
            case MappingNode mapping -> !mapping.getValue().isEmpty();
            default -> true;
        };
        if (present) {
            keys.put(key, value);
        }
    }

    private static Node mapping(Map<String, Node> keys) {
        List<NodeTuple> tuples = new ArrayList<>();
        keys.forEach((key, value) -> tuples.add(new NodeTuple(scalar(key), value)));
        return new MappingNode(Tag.MAP, tuples, FlowStyle.BLOCK);
    }

    private static Node scalarList(Collection<String> texts) {
        return list(texts.stream().map(PlanFileWriter::scalar).toList(), FlowStyle.FLOW);
    }

    private static Node list(List<Node> items, FlowStyle style) {
        return new SequenceNode(Tag.SEQ, items, style);
    }

    /**
     * Returns a scalar. Numbers stay unquoted because they are read as text anyway. Only values that would parse as
     * null or as a merge key are quoted.
     */
    static Node scalar(String value) {
        Tag plain = RESOLVER.resolve(NodeId.scalar, value, true);
        boolean unquoted = !plain.equals(Tag.NULL) && !plain.equals(Tag.MERGE);
        boolean printable = value.codePoints().allMatch(PlanFileWriter::isPrintable);
        return new ScalarNode(
                unquoted ? plain : Tag.STR,
                value,
                null,
                null,
                printable ? ScalarStyle.PLAIN : ScalarStyle.DOUBLE_QUOTED);
    }

    /** Non-printable characters are written as escapes, because an editor or SnakeYAML would lose them. */
    private static boolean isPrintable(int character) {
        return character != NO_BREAK_SPACE
                && switch (Character.getType(character)) {
                    case Character.CONTROL,
                            Character.FORMAT,
                            Character.LINE_SEPARATOR,
                            Character.PARAGRAPH_SEPARATOR,
                            Character.UNASSIGNED -> false;
                    default -> true;
                };
    }
}

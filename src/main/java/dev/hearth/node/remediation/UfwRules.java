// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node.remediation;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.network.Cidr;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Builds and compares ufw rules ({@code ufw show added}, ufw(8)). Rules are prepended, because the first match wins and
 * an existing, broader rule may deny the traffic. Hearth's rules carry a comment, so that Hearth can remove them
 * without touching other rules. A rule for an IP that the plan does not list also names its node, as in
 * {@code Hearth:node4}, because a node that is being removed may be offline and unable to report its IPs.
 */
final class UfwRules {
    private static final String COMMENT = "Hearth";
    private static final Pattern TRAILING_COMMENT = Pattern.compile(" comment '(.*)'$");

    private UfwRules() {}

    /**
     * Returns the actions that add the missing rules.
     *
     * @param existing the existing rules as ufw prints them, without the program name
     */
    static List<RemediationStatus.Action> addMissing(List<RequiredFirewallRule> required, List<String> existing) {
        return required.stream()
                .filter(opening -> existing.stream().noneMatch(rule -> covers(rule, opening)))
                .map(opening -> RemediationStatus.Action.of(RemediationCommands.firewallRule(allowCommand(opening))))
                .toList();
    }

    private static List<String> allowCommand(RequiredFirewallRule opening) {
        List<String> tokens = new ArrayList<>(List.of("ufw", "prepend", "allow", "from", opening.source()));
        opening.ports().ifPresent(ports -> tokens.addAll(List.of("to", "any", "port", ports)));
        opening.protocol().ifPresent(protocol -> tokens.addAll(List.of("proto", protocol)));
        tokens.addAll(
                List.of("comment", opening.owner().map(UfwRules::commentFor).orElse(COMMENT)));
        return tokens;
    }

    private static String commentFor(String node) {
        return COMMENT + ":" + node;
    }

    /**
     * Returns the actions that delete Hearth's rules for a machine. ufw does not delete a rule whose comment differs or
     * is missing.
     */
    static List<RemediationStatus.Action> removeRulesFor(NodeSpec node, List<String> existing) {
        return Stream.concat(
                        deleteActions(existing, "allow from " + node.address() + " ", COMMENT),
                        deleteActions(existing, "allow from ", commentFor(node.name())))
                .toList();
    }

    private static Stream<RemediationStatus.Action> deleteActions(
            List<String> existing, String prefix, String comment) {
        return existing.stream()
                .filter(rule -> rule.startsWith(prefix) && rule.endsWith(" comment '" + comment + "'"))
                .map(rule -> Stream.of(
                                List.of("ufw", "delete"),
                                Arrays.asList(stripComment(rule).split(" +")),
                                List.of("comment", comment))
                        .flatMap(List::stream)
                        .toList())
                .map(tokens -> RemediationStatus.Action.of(RemediationCommands.firewallRule(tokens)));
    }

    private static String stripComment(String rule) {
        return TRAILING_COMMENT.matcher(rule).replaceFirst("");
    }

    /**
     * Returns whether an existing rule allows the traffic. It understands {@code allow 6443/tcp}, {@code allow 6443}
     * and {@code allow from NET [to any port PORT [proto PROTO]]}.
     */
    private static boolean covers(String rule, RequiredFirewallRule opening) {
        List<String> tokens = Arrays.asList(stripComment(rule).split(" +"));
        if (!tokens.getFirst().equals("allow") || tokens.contains("out") || tokens.contains("on")) {
            return false;
        }
        if (tokens.size() == 2) {
            String[] port = tokens.get(1).split("/", -1);
            return opening.ports().filter(port[0]::equals).isPresent()
                    && (port.length == 1
                            || opening.protocol().filter(port[1]::equals).isPresent());
        }
        boolean from = valueAfter(tokens, "from")
                .flatMap(net -> Cidr.parseLenient(net.contains("/") ? net : net + "/32"))
                .filter(net -> isWithin(opening.from(), net))
                .isPresent();
        boolean port = valueAfter(tokens, "port")
                .map(Optional::of)
                .filter(specified -> !specified.equals(opening.ports()))
                .isEmpty();
        boolean protocol = valueAfter(tokens, "proto")
                .map(Optional::of)
                .filter(specified -> !specified.equals(opening.protocol()))
                .isEmpty();
        return from
                && port
                && protocol
                && valueAfter(tokens, "to").filter(to -> !to.equals("any")).isEmpty();
    }

    private static boolean isWithin(Cidr inner, Cidr outer) {
        return outer.prefix() <= inner.prefix() && outer.contains(inner.first());
    }

    private static Optional<String> valueAfter(List<String> tokens, String keyword) {
        int index = tokens.indexOf(keyword);
        return index < 0 || index + 1 >= tokens.size() ? Optional.empty() : Optional.of(tokens.get(index + 1));
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node.remediation;

import java.util.ArrayList;
import java.util.List;

/**
 * Builds and compares firewalld rules (firewall-cmd(1), firewalld.richlanguage(5)): rich rules in the LAN's zone, and
 * the pod and Service networks as sources of the {@code trusted} zone, as the k3s documentation recommends. Each rule
 * is added to the runtime and then to the permanent configuration, because a reload would drop the user's runtime-only
 * rules.
 */
final class FirewalldRules {
    private static final String TRUSTED_ZONE = "trusted";

    private FirewalldRules() {}

    /**
     * Returns the actions that add the missing rules.
     *
     * @param zone the zone of the LAN interface
     * @param rules the existing rich rules in that zone
     * @param sources the existing sources of the {@code trusted} zone
     */
    static List<RemediationStatus.Action> addMissing(
            List<RequiredFirewallRule> required, String zone, List<String> rules, List<String> sources) {
        List<RemediationStatus.Action> actions = new ArrayList<>();
        for (RequiredFirewallRule ingress : required) {
            if (ingress.ports().isEmpty()) {
                if (!sources.contains(ingress.source())) {
                    actions.addAll(runtimeAndPermanent(TRUSTED_ZONE, "--add-source=", ingress.source(), ""));
                }
            } else {
                protocols(ingress).stream()
                        .map(protocol -> richRule(ingress, protocol))
                        .filter(rule -> !rules.contains(rule))
                        .forEach(rule -> actions.addAll(runtimeAndPermanent(zone, "--add-rich-rule=", rule, "'")));
            }
        }
        return actions;
    }

    private static List<String> protocols(RequiredFirewallRule ingress) {
        return ingress.protocol().map(List::of).orElse(List.of("tcp", "udp"));
    }

    private static String richRule(RequiredFirewallRule ingress, String protocol) {
        return "rule family=\"ipv4\" source address=\"%s\" port port=\"%s\" protocol=\"%s\" accept"
                .formatted(ingress.source(), ingress.ports().orElseThrow().replace(':', '-'), protocol);
    }

    /**
     * Returns the actions for the runtime and the permanent configuration.
     *
     * @param quote the quote character that a user would type around the value
     */
    private static List<RemediationStatus.Action> runtimeAndPermanent(
            String zone, String option, String value, String quote) {
        return List.of(
                action(List.of("firewall-cmd", "--zone=" + zone), option, value, quote),
                action(List.of("firewall-cmd", "--permanent", "--zone=" + zone), option, value, quote));
    }

    private static RemediationStatus.Action action(List<String> prefix, String option, String value, String quote) {
        List<String> argv = new ArrayList<>(prefix);
        argv.add(option + value);
        return new RemediationStatus.Action(
                RemediationCommands.firewallRule(argv),
                String.join(" ", prefix) + " " + option + quote + value + quote);
    }
}

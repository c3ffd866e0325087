// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.application.SetUpDns;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.platform.PlatformSpec;
import java.util.Map;

/** Runs {@link SetUpDns} and prints the result, for {@code dns} and {@code apply}. */
record DnsSetup(SetUpDns dns, SecretPrompter prompter, Terminal terminal) {
    /** Returns whether the host names resolve. A cluster without an ingress has none, so they do not. */
    boolean run(ClusterSpec spec, boolean createRecord) throws InterruptedException {
        PlatformSpec platform = spec.platform();
        if (platform == null) {
            return false;
        }
        Ipv4 ingress = spec.addresses().traefik();
        if (createRecord && SetUpDns.canCreateRecord(platform)) {
            prompter.promptForDnsCredential();
        }
        SetUpDns.Result result = createRecord ? dns.createRecord(platform, ingress) : dns.check(platform, ingress);
        Map<String, ?> record = Map.of("name", platform.wildcard(), "address", ingress);
        if (result.created()) {
            terminal.printMessage("dns.created", record);
        }
        result.problems().forEach(terminal::printProblem);
        if (result.resolves()) {
            terminal.printMessage("dns.resolves", record);
        }
        return result.resolves();
    }
}

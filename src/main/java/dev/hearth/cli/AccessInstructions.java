// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.application.ProvideClusterAccess;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.platform.CertificateSource;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.problem.ProblemException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Prints how to access a newly built cluster. It names the files that contain secrets, but never prints their contents.
 */
record AccessInstructions(ProvideClusterAccess access, Terminal terminal) {
    void print(ClusterSpec spec) throws ProblemException {
        String name = spec.name();
        terminal.printMessage(
                "cli.reach.kubeconfig", Map.of("file", access.kubeconfig(name).toString()));
        @Nullable PlatformSpec platform = spec.platform();
        if (platform != null) {
            terminal.printMessage("cli.reach.argo-cd", Map.of("url", access.argoCdUrl(platform)));

            if (access.adminPassword(name).isPresent()) {
                terminal.printMessage(
                        "cli.reach.password",
                        Map.of("file", access.adminPasswordFile(name).toString()));
            }
            String address = spec.addresses().traefik().toString();
            terminal.printMessage(
                    "done.names",
                    Map.of("wildcard", platform.wildcard(), "domain", platform.domain(), "address", address));
            terminal.printLine("    " + address + " " + String.join(" ", access.publishedHosts(platform)));
            if (platform.certificates() instanceof CertificateSource.PrivateCa) {
                terminal.printMessage("done.authority", Map.of());
                terminal.printMessage(
                        "cli.reach.authority",
                        Map.of(
                                "command",
                                "kubectl --kubeconfig '%s' -n %s get secret %s -o jsonpath='{.data.tls\\.crt}' | base64 -d > %s-ca.crt"
                                        .formatted(
                                                access.kubeconfig(name),
                                                access.rootCaSecret().namespace(),
                                                access.rootCaSecret().name(),
                                                name)));
            }
        }
    }
}

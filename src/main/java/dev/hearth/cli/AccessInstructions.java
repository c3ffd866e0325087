// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.application.ProvideClusterAccess;
import dev.hearth.application.SetUpDns;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.platform.CertificateSource;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.support.OperatingSystem;
import dev.hearth.support.ShellQuoting;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Prints how to access a newly built cluster. It names the files that contain secrets, but never prints their contents.
 */
record AccessInstructions(ProvideClusterAccess access, Terminal terminal) {
    void print(ClusterSpec spec, boolean namesResolve) throws ProblemException {
        String name = spec.name();
        terminal.printMessage("cli.access.kubeconfig", Map.of("file", access.kubeconfig(name)));
        @Nullable PlatformSpec platform = spec.platform();
        if (platform != null) {
            terminal.printMessage("cli.access.argo-cd", Map.of("url", access.argoCdUrl(platform)));

            if (access.adminPassword(name).isPresent()) {
                terminal.printMessage("cli.access.password", Map.of("file", access.adminPasswordFile(name)));
            }
            if (access.dashboardPassword(name).isPresent()) {
                terminal.printMessage(
                        "cli.access.traefik",
                        Map.of(
                                "url", access.traefikDashboardUrl(platform),
                                "file", access.dashboardPasswordFile(name)));
            }
            if (!namesResolve) {
                printDnsInstructions(spec, platform);
            }
            if (platform.certificates() instanceof CertificateSource.PrivateCa) {
                terminal.printMessage("done.ca");
                OperatingSystem os = OperatingSystem.current();
                String secret = "-n " + access.rootCaSecret().namespace() + " get secret "
                        + access.rootCaSecret().name();
                terminal.printMessage(
                        os == OperatingSystem.WINDOWS ? "cli.access.ca.windows" : "cli.access.ca",
                        Map.of(
                                "command",
                                saveCaCommand(access.kubeconfig(name).toString(), secret, name + "-ca.crt", os)));
            }
        }
    }

    private void printDnsInstructions(ClusterSpec spec, PlatformSpec platform) {
        String address = spec.addresses().traefik().toString();
        terminal.printMessage(
                "done.names", Map.of("wildcard", platform.wildcard(), "domain", platform.domain(), "address", address));
        terminal.printLine("    " + address + " " + String.join(" ", access.publishedHosts(platform)));
        if (SetUpDns.canCreateRecord(platform)) {
            terminal.printMessage("cli.dns.offer", Map.of("name", platform.wildcard()));
        }
    }

    /** Windows has no base64 command, and a redirection in Windows PowerShell would write UTF-16. */
    static String saveCaCommand(String kubeconfig, String getSecret, String file, OperatingSystem os) {
        String query = " " + getSecret + " -o jsonpath='{.data.tls\\.crt}'";
        return os == OperatingSystem.WINDOWS
                ? "[IO.File]::WriteAllBytes(\"$PWD\\" + file + "\", [Convert]::FromBase64String((kubectl --kubeconfig "
                        + ShellQuoting.quoteForPowerShell(kubeconfig) + query + ")))"
                : "kubectl --kubeconfig " + ShellQuoting.quote(List.of(kubeconfig)) + query + " | base64 -d > " + file;
    }
}

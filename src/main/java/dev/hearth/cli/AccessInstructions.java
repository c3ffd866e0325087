// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.domain.platform.CertificateSource;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.manifest.ArgoCdManifests;
import dev.hearth.manifest.CertManagerManifests;
import dev.hearth.manifest.PrivateCaManifests;
import dev.hearth.provision.argocd.PasswordFile;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Prints how to access a newly built cluster. It names the files that contain secrets, but never prints their contents.
 */
record AccessInstructions(PlanRunner run, Terminal terminal) {
    /**
     * Prints the instructions if the run succeeded.
     *
     * @param exitCode the exit code of the run
     */
    int printIfSuccessful(int exitCode) throws ProblemException {
        if (exitCode == ExitCodes.OK && !run.isJson()) {
            String name = run.spec().name();
            terminal.printMessage(
                    "cli.reach.kubeconfig",
                    Map.of("file", run.workbench().kubeconfig(name).toString()));
            @Nullable PlatformSpec platform = run.spec().platform();
            if (platform != null) {
                terminal.printMessage(
                        "cli.reach.argo-cd", Map.of("url", "https://" + platform.host(ArgoCdManifests.HOST) + "/"));
                PasswordFile password =
                        PasswordFile.ofArgoCd(run.workbench().clusters().folder(name));
                if (password.read().isPresent()) {
                    terminal.printMessage(
                            "cli.reach.password", Map.of("file", password.path().toString()));
                }
                String address = run.spec().addresses().traefik().toString();
                terminal.printMessage(
                        "done.names",
                        Map.of("wildcard", platform.wildcard(), "domain", platform.domain(), "address", address));
                terminal.printLine(
                        "    " + address + " " + String.join(" ", CertManagerManifests.publishedHosts(platform)));
                if (platform.certificates() instanceof CertificateSource.PrivateCa) {
                    terminal.printMessage("done.authority", Map.of());
                    terminal.printMessage(
                            "cli.reach.authority",
                            Map.of(
                                    "command",
                                    "kubectl --kubeconfig '%s' -n %s get secret %s -o jsonpath='{.data.tls\\.crt}' | base64 -d > %s-ca.crt"
                                            .formatted(
                                                    run.workbench().kubeconfig(name),
                                                    PrivateCaManifests.SECRET.namespace(),
                                                    PrivateCaManifests.SECRET.name(),
                                                    name)));
                }
            }
        }
        return exitCode;
    }
}

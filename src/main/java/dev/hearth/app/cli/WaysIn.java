// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app.cli;

import dev.hearth.domain.platform.CertificateSource;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.manifest.ArgoCd;
import dev.hearth.manifest.CertManager;
import dev.hearth.manifest.PrivateAuthority;
import dev.hearth.recipe.shared.PasswordFile;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** How a cluster that was just built is reached. Files are named; what is in them is nobody's but their owner's. */
record WaysIn(PlanRun run, Terminal terminal) {
    /** @param code of the run; only a cluster that is ready is told about */
    int after(int code) throws ProblemException {
        if (code == ExitCodes.OK && !run.json()) {
            String name = run.spec().name();
            terminal.say(
                    "cli.reach.kubeconfig",
                    Map.of("file", run.bench().kubeconfig(name).toString()));
            @Nullable PlatformSpec platform = run.spec().platform();
            if (platform != null) {
                terminal.say("cli.reach.argo-cd", Map.of("url", "https://" + platform.host(ArgoCd.HOST) + "/"));
                PasswordFile password =
                        PasswordFile.ofArgoCd(run.bench().clusters().folder(name));
                if (password.read().isPresent()) {
                    terminal.say(
                            "cli.reach.password", Map.of("file", password.path().toString()));
                }
                String address = run.spec().addresses().traefik().toString();
                terminal.say(
                        "done.names",
                        Map.of("wildcard", platform.wildcard(), "domain", platform.domain(), "address", address));
                terminal.line("    " + address + " " + String.join(" ", CertManager.pages(platform)));
                if (platform.certificates() instanceof CertificateSource.PrivateCa) {
                    terminal.say("done.authority", Map.of());
                    terminal.say(
                            "cli.reach.authority",
                            Map.of(
                                    "command",
                                    "kubectl --kubeconfig '%s' -n %s get secret %s -o jsonpath='{.data.tls\\.crt}' | base64 -d > %s-ca.crt"
                                            .formatted(
                                                    run.bench().kubeconfig(name),
                                                    PrivateAuthority.SECRET.namespace(),
                                                    PrivateAuthority.SECRET.name(),
                                                    name)));
                }
            }
        }
        return code;
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.cli.ExitCodes;
import org.junit.jupiter.api.Test;

class AccessInstructionsIT extends AbstractCommandTest {
    @Test
    void printsAccessInstructionsAfterBuild() throws Exception {
        build(1, "platform");
        String password = adapters.useCases()
                .accessCluster()
                .adminPassword("practice")
                .orElseThrow()
                .revealText();
        assertTrue(
                out.toString()
                        .contains("Kubeconfig for kubectl: " + adapters.kubeconfig("practice")
                                + "\nArgo CD: https://argocd.home.arpa/\nThe initial admin password is in "),
                this::output);
        assertFalse(output().contains(password), this::output);
        assertTrue(
                out.toString()
                        .contains("Traefik dashboard: https://traefik.home.arpa/dashboard/ (user admin, password in "),
                this::output);
        assertFalse(output().contains(adapters.useCases()
                .accessCluster()
                .dashboardPassword("practice")
                .orElseThrow()
                .revealText()));
        adapters.useCases().accessCluster().deleteDashboardPassword("practice");
        adapters.useCases().accessCluster().deleteAdminPassword("practice");
        assertEquals(ExitCodes.OK, run("apply", plan));
        assertTrue(
                out.toString().contains("Argo CD: https://argocd.home.arpa/\nTo reach these URLs from any device"),
                "the instructions must also be printed when nothing changed and the admin password was deleted: "
                        + output());
    }

    /** A URL is useless while its name does not resolve and the browser does not trust its CA. */
    @Test
    void printsDnsAndRootCaInstructions() throws Exception {
        build(1, "platform");
        assertTrue(out.toString().contains("point *.home.arpa to 192.168.5.201"), this::output);
        assertTrue(out.toString().contains("\n    192.168.5.201 argocd.home.arpa traefik.home.arpa\n"), this::output);
        assertTrue(
                out.toString()
                        .contains(
                                "-n cert-manager get secret hearth-ca -o jsonpath='{.data.tls\\.crt}' | base64 -d > practice-ca.crt\n"),
                this::output);
    }

    @Test
    void printsOnlyKubeconfigForControlPlaneScope() throws Exception {
        build(1, "control-plane");
        assertTrue(
                out.toString().endsWith("Kubeconfig for kubectl: " + adapters.kubeconfig("practice") + "\n"),
                this::output);
    }
}

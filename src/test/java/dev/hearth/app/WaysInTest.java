// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.app.cli.ExitCodes;
import org.junit.jupiter.api.Test;

class WaysInTest extends TypedCommands {
    @Test
    void whoHasBuiltAClusterIsToldHowToReachIt() throws Exception {
        build(1, "platform");
        String password = bench.adminPassword("practice").orElseThrow().revealText();
        assertTrue(
                out.toString()
                        .contains("kubectl reaches it with the kubeconfig " + bench.kubeconfig("practice")
                                + "\nArgo CD: https://argocd.home.arpa/\nThe password of its user admin is in "),
                this::all);
        assertFalse(all().contains(password), this::all);
        bench.deleteAdminPassword("practice");
        assertEquals(ExitCodes.OK, run("apply", plan));
        assertTrue(
                out.toString().contains("Argo CD: https://argocd.home.arpa/\nBrowsers find"),
                "nothing was to be done, and the password was taken over: " + all());
    }

    /** A name that leads nowhere, signed by somebody whom no browser knows, is no way in. */
    @Test
    void whatABrowserNeedsIsSaid() throws Exception {
        build(1, "platform");
        assertTrue(out.toString().contains("once *.home.arpa leads to 192.168.5.201"), this::all);
        assertTrue(out.toString().contains("\n    192.168.5.201 argocd.home.arpa traefik.home.arpa\n"), this::all);
        assertTrue(
                out.toString()
                        .contains(
                                "-n cert-manager get secret hearth-ca -o jsonpath='{.data.tls\\.crt}' | base64 -d > practice-ca.crt\n"),
                this::all);
    }

    @Test
    void theControlPlaneAloneHasItsKubeconfig() throws Exception {
        build(1, "control-plane");
        assertTrue(
                out.toString()
                        .endsWith("kubectl reaches it with the kubeconfig " + bench.kubeconfig("practice") + "\n"),
                this::all);
    }
}

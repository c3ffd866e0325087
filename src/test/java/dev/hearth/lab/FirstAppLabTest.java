// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Deploys the example app with the real Argo CD, Sealed Secrets and Traefik, seals secrets for the real controller, and
 * removes the app again.
 */
@Tag("lab")
@ExtendWith(SaveNodeLogs.class)
class FirstAppLabTest {
    private static final String APP = "hearth-example";

    @Test
    void deploysExampleAppSealsSecretsAndRemovesApp(@TempDir Path directory) throws IOException {
        Lab.requireOffline("its Git host");
        HearthCli hearth = SharedCluster.PLATFORM.open();
        Kubectl kubectl = hearth.kubectl();

        hearth.run("example-app").assertSuccess().report("deploy the example app");
        assertEquals("200", FullPlatformFixture.httpStatus(APP, "/", SimulatedInternet.ACME_PRODUCTION_ROOT));
        assertEquals("Only this cluster can decrypt this text.", secretText(kubectl, APP, "message"));
        kubectl.awaitApplicationsSynced();
        String gitHead = SimulatedInternet.gitHead();
        hearth.run("example-app").assertNoChanges();
        hearth.run("status", "--steps").assertHealthy();
        assertEquals(gitHead, SimulatedInternet.gitHead());

        for (String scope : List.of("strict", "namespace-wide", "cluster-wide")) {
            Path secret = Files.writeString(directory.resolve(scope + ".yaml"), """
                    apiVersion: v1
                    kind: Secret
                    type: kubernetes.io/basic-auth
                    metadata: {name: %s, labels: {tier: data}}
                    data: {username: YWRtaW4=}
                    stringData: {password: "pässword"}
                    """.formatted(scope));
            String sealed = directory.resolve(scope + ".sealed.yaml").toString();
            hearth.run("seal", "-f", secret.toString(), "-n", APP, "--scope", scope, "--to", sealed)
                    .assertSuccess();
            kubectl.run("apply", "-f", sealed);
            kubectl.run("-n", APP, "wait", "--for=condition=Synced", "--timeout=2m", "sealedsecret/" + scope);

            assertEquals("admin", secretText(kubectl, scope, "username"));
            assertEquals("pässword", secretText(kubectl, scope, "password"));
            assertEquals(
                    "kubernetes.io/basic-auth data",
                    kubectl.run("-n", APP, "get", "secret", scope, "-o", "jsonpath={.type} {.metadata.labels.tier}")
                            .strip());
        }

        hearth.run("example-app", "--remove").assertSuccess().report("remove the example app");
        kubectl.awaitApplicationsSynced();
        assertFalse(kubectl.run("-n", "argocd", "get", "applications,namespaces", "-o", "name")
                .contains(APP));
        assertEquals("404", FullPlatformFixture.httpStatus(APP, "/", SimulatedInternet.ACME_PRODUCTION_ROOT));
        hearth.run("example-app", "--remove").assertNoChanges();
    }

    private static String secretText(Kubectl kubectl, String name, String key) {
        return new String(kubectl.secretValue(APP, name, key), StandardCharsets.UTF_8);
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.manifest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearth.port.Manifest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SealedSecretsTest {
    /** A key that the controller makes by itself is in no recovery kit. */
    @Test
    void theControllerKeepsTheKeyThatItWasGiven() {
        List<Manifest> installed = SealedSecrets.install(Documents.parse("""
                apiVersion: v1
                kind: Service
                metadata: {name: sealed-secrets-controller, namespace: kube-system}
                spec: {ports: [{port: 8080}]}
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: sealed-secrets-controller, namespace: kube-system}
                spec: {template: {spec: {containers: [{name: sealed-secrets-controller, args: [], command: [controller]}]}}}
                """));
        assertFalse(installed.getFirst().yaml().contains("args"));
        Map<?, ?> container =
                (Map<?, ?>) ((List<?>) Documents.at(Documents.content(installed.getLast()), "spec", "template", "spec")
                                .get("containers"))
                        .getFirst();
        assertEquals(List.of("--key-renew-period=0"), container.get("args"));
    }
}

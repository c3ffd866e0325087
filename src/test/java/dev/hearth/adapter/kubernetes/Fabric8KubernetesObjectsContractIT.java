// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import dev.hearth.contract.KubernetesObjectsContract;
import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.port.KubernetesApi;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

class Fabric8KubernetesObjectsContractIT extends KubernetesObjectsContract {
    private FakeObjectsApiServer server;
    private Fabric8KubernetesApiFactory apis;

    @BeforeEach
    void open() throws Exception {
        server = new FakeObjectsApiServer();
        apis = new Fabric8KubernetesApiFactory(server.port(), Duration.ofSeconds(20));
    }

    @AfterEach
    void close() {
        apis.close();
        server.close();
    }

    @Override
    protected KubernetesApi api() throws Exception {
        return apis.open("127.0.0.1", FakeApiServer.kubeconfig());
    }

    @Override
    protected void forceApplyAs(KubernetesManifest manifest, String manager) throws Exception {
        server.edit(
                "/api/v1/namespaces/kube-system/configmaps/" + manifest.ref().name(), manifest.yaml(), manager);
    }

    @Override
    protected void setWebhookAvailable(boolean available) {
        server.setWebhookAvailable(available);
    }

    @Override
    protected KubernetesManifest webhookGuardedManifest() {
        return configMap("guarded", "app: notes", "colour: red");
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator.model;

import dev.hearth.contract.KubernetesObjectsContract;
import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.port.KubernetesApi;
import dev.hearth.simulator.SingleServerFixture;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;

class SimulatedClusterObjectsContractTest extends KubernetesObjectsContract {
    private static final KubernetesManifest CONTROLLER = new KubernetesManifest(
            new ObjectRef("apps/v1", "Deployment", "metallb-system", "controller"),
            "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: controller\n  namespace: metallb-system\n");
    private SingleServerFixture fixture;

    @BeforeEach
    void setUp() throws Exception {
        fixture = new SingleServerFixture();
    }

    @Override
    protected KubernetesApi api() {
        return fixture.api();
    }

    @Override
    protected void forceApplyAs(KubernetesManifest manifest, String manager) {
        fixture.world.withLock(now -> {
            fixture.world.cluster().objectStore().forceApply(manifest, manager, now);
            return manifest;
        });
    }

    @Override
    protected void setWebhookAvailable(boolean available) throws Exception {
        if (available) {
            api().apply(CONTROLLER);
            while (!fixture.world.<Boolean, RuntimeException>withLock(
                    now -> SimulatedControllers.isReady(CONTROLLER.ref(), fixture.world.cluster(), now))) {
                fixture.world.sleep(Duration.ofSeconds(1));
            }
        }
    }

    @Override
    protected KubernetesManifest webhookGuardedManifest() {
        return new KubernetesManifest(
                new ObjectRef("metallb.io/v1beta1", "IPAddressPool", "metallb-system", "lan"),
                "apiVersion: metallb.io/v1beta1\nkind: IPAddressPool\nmetadata:\n  name: lan\n  namespace: metallb-system\nspec:\n  addresses:\n  - 192.168.5.201-192.168.5.220\n");
    }
}

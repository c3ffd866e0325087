// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import dev.hearth.contract.StoresContract;
import dev.hearth.port.ClusterStore;
import dev.hearth.port.KubeconfigStore;
import dev.hearth.port.SecretStore;
import java.util.Map;

class FolderStoresContractIT extends StoresContract {
    private final SecretStore secrets = new InMemorySecretStore();

    @Override
    protected ClusterStore clusters() {
        return new FolderClusterStore(workstationFolder.resolve("clusters"));
    }

    @Override
    protected SecretStore secrets() {
        return secrets;
    }

    @Override
    protected KubeconfigStore kubeconfigs() {
        return new LocalKubeconfigs(Map.of(), workstationFolder);
    }
}

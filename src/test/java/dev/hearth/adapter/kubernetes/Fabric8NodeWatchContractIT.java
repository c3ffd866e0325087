// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import dev.hearth.contract.NodeWatchContract;
import dev.hearth.port.KubernetesApi;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

class Fabric8NodeWatchContractIT extends NodeWatchContract {
    private FakeNodesApiServer server;
    private Fabric8KubernetesApiFactory apis;

    @BeforeEach
    void open() throws Exception {
        server = new FakeNodesApiServer();
        server.set("node1", "True");
        apis = new Fabric8KubernetesApiFactory(server.port(), Duration.ofSeconds(8));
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
    protected void joinNode(String node) {
        server.set(node, "True");
    }

    @Override
    protected void makeApiUnreachable() {
        server.stop();
    }

    @Override
    protected void makeApiReachable() throws Exception {
        server.restart();
    }
}

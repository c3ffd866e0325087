// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import dev.hearth.contract.KubernetesApiFactoryContract;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.KubernetesApiFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

class Fabric8KubernetesApiFactoryContractIT extends KubernetesApiFactoryContract {
    private Fabric8KubernetesApiFactory apis;

    @BeforeEach
    void open() throws IOException {
        // Use a port that was just free, so nothing listens on it.
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            apis = new Fabric8KubernetesApiFactory(socket.getLocalPort(), Duration.ofSeconds(5));
        }
    }

    @AfterEach
    void close() {
        apis.close();
    }

    @Override
    protected KubernetesApiFactory apis() {
        return apis;
    }

    @Override
    protected Secret kubeconfig() {
        try {
            return FakeApiServer.kubeconfig();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected String unreachableAddress() {
        return "127.0.0.1";
    }
}

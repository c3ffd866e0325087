// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientImpl;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/**
 * Creates the HTTP clients for one kubeconfig. It bypasses fabric8's default setup, which would load and trust all of
 * the JDK's CAs.
 */
final class PinnedHttpClientFactory extends JdkHttpClientFactory {
    private final PinnedTls tls;
    private final Queue<java.net.http.HttpClient> createdClients = new ConcurrentLinkedQueue<>();

    PinnedHttpClientFactory(PinnedTls tls) {
        this.tls = tls;
    }

    @Override
    public HttpClient.Builder newBuilder(Config config) {
        HttpClient.Builder client = newBuilder();
        client.tag(config.getRequestConfig());
        client.connectTimeout(config.getConnectionTimeout(), TimeUnit.MILLISECONDS);
        client.proxyType(HttpClient.ProxyType.DIRECT);
        // With HTTP/1.1, a connection to a dead server is dropped with its request instead of being reused.
        client.preferHttp11();
        tls.applyTo(client);
        return client;
    }

    @Override
    protected java.net.http.HttpClient.Builder createNewHttpClientBuilder() {
        return new CallbackHttpClientBuilder(super.createNewHttpClientBuilder(), createdClients::add);
    }

    /**
     * Shuts the JDK clients down. fabric8 leaves their connections and a thread to the garbage collector, and the JVM
     * waits 0.3 s for such a thread on exit (HotSpot, vmOperations.cpp).
     */
    @Override
    protected void closeHttpClient(JdkHttpClientImpl client) {
        super.closeHttpClient(client);
        createdClients.forEach(java.net.http.HttpClient::shutdownNow);
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kube;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientImpl;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/**
 * HTTP clients for one kubeconfig, set up without fabric8's usual steps: they read all authorities that the Java
 * runtime trusts, to trust them too.
 */
final class PinnedClients extends JdkHttpClientFactory {
    private final PinnedTls tls;
    private final Queue<java.net.http.HttpClient> made = new ConcurrentLinkedQueue<>();

    PinnedClients(PinnedTls tls) {
        this.tls = tls;
    }

    @Override
    public HttpClient.Builder newBuilder(Config config) {
        HttpClient.Builder client = newBuilder();
        client.tag(config.getRequestConfig());
        client.connectTimeout(config.getConnectionTimeout(), TimeUnit.MILLISECONDS);
        client.proxyType(HttpClient.ProxyType.DIRECT);
        // a connection to a server that died is given up with its request, not kept for the next one
        client.preferHttp11();
        tls.into(client);
        return client;
    }

    @Override
    protected java.net.http.HttpClient.Builder createNewHttpClientBuilder() {
        return new MadeClients(super.createNewHttpClientBuilder(), made::add);
    }

    /**
     * fabric8 leaves connections and a thread to the garbage collector; the JVM's end waits 0.3 s for such a thread
     * (hotspot, vmOperations.cpp).
     */
    @Override
    protected void closeHttpClient(JdkHttpClientImpl client) {
        super.closeHttpClient(client);
        made.forEach(java.net.http.HttpClient::shutdownNow);
    }
}

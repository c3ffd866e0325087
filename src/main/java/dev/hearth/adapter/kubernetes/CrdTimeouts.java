// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import dev.hearth.domain.kubernetes.ObjectRef;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.RequestConfigBuilder;

/**
 * Extends the request timeout for CustomResourceDefinitions.
 *
 * <p>A CRD can be a megabyte in size, and a slow server needs longer than the default timeout to process one. It
 * abandons the work when the client disconnects, so a retry would get no further.
 */
final class CrdTimeouts {
    /**
     * Multiplies the default timeout of 8 s to exceed the 34 s after which the server aborts a write itself
     * (k8s.io/apiserver, requestTimeoutUpperBound).
     */
    private static final int TIMEOUT_FACTOR = 5;

    private CrdTimeouts() {}

    /**
     * Returns a client with the right timeout for the object. It shares the default client's connections and is closed
     * with it.
     */
    static KubernetesClient clientFor(ObjectRef ref, KubernetesClient defaultClient) {
        if (!ref.kind().equals("CustomResourceDefinition")) {
            return defaultClient;
        }
        RequestConfig config = defaultClient.getConfiguration().getRequestConfig();
        return defaultClient
                .newClient(new RequestConfigBuilder(config)
                        .withRequestTimeout(TIMEOUT_FACTOR * config.getRequestTimeout())
                        .build())
                .adapt(KubernetesClient.class);
    }
}

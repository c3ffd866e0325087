// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kube;

import dev.hearth.port.ObjectRef;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.RequestConfigBuilder;

/**
 * CustomResourceDefinitions may have a megabyte, and a slow server works on one for longer than anything else may be
 * silent. It drops that work when its client hangs up, so another attempt would get no further.
 */
final class Definitions {
    /**
     * Times the usual patience of 8 s: beyond the 34 s after which the server gives up a write itself
     * (k8s.io/apiserver, requestTimeoutUpperBound).
     */
    private static final int LONGER = 5;

    private Definitions() {}

    /** The client that waits as long as this object may take. It shares the other's connections, and ends with it. */
    static KubernetesClient clientFor(ObjectRef ref, KubernetesClient usual) {
        if (!ref.kind().equals("CustomResourceDefinition")) {
            return usual;
        }
        RequestConfig config = usual.getConfiguration().getRequestConfig();
        return usual.newClient(new RequestConfigBuilder(config)
                        .withRequestTimeout(LONGER * config.getRequestTimeout())
                        .build())
                .adapt(KubernetesClient.class);
    }
}

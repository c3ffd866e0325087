// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import dev.hearth.domain.cluster.TimeoutScale;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import java.util.SequencedMap;

/** Opens connections to Kubernetes API servers. */
public interface KubernetesApiFactory {
    /**
     * @param address the IPv4 address to connect to on port 6443; the CA in the kubeconfig is pinned
     * @param kubeconfig the content of k3s.yaml
     * @throws ProblemException KUBECONFIG_UNREADABLE
     */
    KubernetesApi open(String address, Secret kubeconfig) throws ProblemException;

    /** Returns a factory whose connections and requests have longer time limits. */
    default KubernetesApiFactory scaledBy(TimeoutScale scale) {
        return this;
    }

    /**
     * Returns the server URL in a kubeconfig, such as {@code https://192.168.5.11:6443}.
     *
     * @throws ProblemException KUBECONFIG_UNREADABLE, also if it specifies an exec plugin, which Hearth never runs
     */
    String serverUrl(Secret kubeconfig) throws ProblemException;

    /**
     * Returns the kubeconfig once for each of its contexts, with that context as the current one. The context that was
     * current comes first.
     *
     * @throws ProblemException KUBECONFIG_UNREADABLE
     */
    SequencedMap<String, Secret> splitByContext(Secret kubeconfig) throws ProblemException;

    /**
     * Returns the kubeconfig for the user: its server is https://address:6443, and its cluster, user and context are
     * named {@code name}.
     */
    Secret rewriteKubeconfig(Secret kubeconfig, String address, String name) throws ProblemException;
}

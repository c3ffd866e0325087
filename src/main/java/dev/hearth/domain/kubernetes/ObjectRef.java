// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.kubernetes;

/**
 * Identifies a Kubernetes object.
 *
 * @param apiVersion such as {@code apps/v1}
 * @param namespace empty for cluster-scoped objects
 */
public record ObjectRef(String apiVersion, String kind, String namespace, String name) {
    @Override
    public String toString() {
        return kind + " " + (namespace.isEmpty() ? "" : namespace + "/") + name;
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.sealing;

import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * Determines where a sealed value may be unsealed. The encryption label binds the value to that scope (docs/facts.md,
 * Sealed Secrets: scopes).
 */
public enum SealingScope {
    /** Only under the same name in the same namespace. */
    STRICT,
    /** Under any name in the same namespace. */
    NAMESPACE_WIDE,
    CLUSTER_WIDE;

    private static final String PREFIX = "sealedsecrets.bitnami.com/";

    /**
     * Returns the annotations that the SealedSecret and its Secret template need so that the controller uses the same
     * label.
     */
    public Map<String, String> annotations() {
        return switch (this) {
            case STRICT -> Map.of();
            case NAMESPACE_WIDE -> Map.of(PREFIX + "namespace-wide", "true");
            case CLUSTER_WIDE -> Map.of(PREFIX + "cluster-wide", "true");
        };
    }

    /**
     * Returns the scope of a SealedSecret from its annotations. If both are set, cluster-wide takes precedence over
     * namespace-wide, as in Sealed Secrets itself.
     */
    public static SealingScope of(Map<String, String> annotations) {
        if ("true".equals(annotations.get(PREFIX + "cluster-wide"))) {
            return CLUSTER_WIDE;
        }
        return "true".equals(annotations.get(PREFIX + "namespace-wide")) ? NAMESPACE_WIDE : STRICT;
    }

    byte[] label(String namespace, String name) {
        String label = switch (this) {
            case STRICT -> namespace + "/" + name;
            case NAMESPACE_WIDE -> namespace;
            case CLUSTER_WIDE -> "";
        };
        return label.getBytes(StandardCharsets.UTF_8);
    }
}

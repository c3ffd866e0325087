// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.failover;

import java.util.Map;
import java.util.Optional;

/**
 * The result of the last failover test. It is stored as an annotation on kube-vip's DaemonSet, so that it can be read
 * later.
 *
 * @param from the node that held the VIP
 * @param to the node that took it over
 * @param seconds how long the API server was unreachable at the VIP, as seen from the workstation
 */
record FailoverResult(String from, String to, String seconds) {
    private static final String ANNOTATION = "hearth.dev/drill";

    Map<String, String> toAnnotations() {
        return Map.of(ANNOTATION, toString());
    }

    static Optional<String> fromAnnotations(Map<String, String> annotations) {
        return Optional.ofNullable(annotations.get(ANNOTATION));
    }

    @Override
    public String toString() {
        return from + " -> " + to + ", API silent " + seconds + " s";
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.context;

import dev.hearth.domain.cluster.NodeSpec;

/**
 * The result of cluster detection.
 *
 * @param leadServer the server to use until the VIP responds: a running one, otherwise one with cluster data, otherwise
 *     the first
 * @param initialized whether any server has cluster data; if none has, the cluster is initialised on the lead server
 */
public record ClusterDetectionResult(NodeSpec leadServer, boolean initialized) {}

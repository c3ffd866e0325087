// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.cluster;

/** The k3s role of a node. A server runs the control plane, etcd and pods. An agent runs only pods. */
public enum NodeRole {
    SERVER,
    AGENT
}

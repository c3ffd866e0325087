// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.cluster;

import java.time.Instant;

/**
 * The last etcd snapshot that was downloaded to this computer.
 *
 * @param name the snapshot's name on the server
 * @param file the encrypted local file
 */
public record SnapshotDownload(String name, Instant downloadedAt, String file) {}

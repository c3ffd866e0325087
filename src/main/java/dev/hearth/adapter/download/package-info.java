// SPDX-License-Identifier: Apache-2.0
/**
 * Release files: the list of releases, resumable downloads, the cache and checksums. Tested against a loopback HTTP
 * server that drops connections, sends wrong data and stalls.
 */
@NullMarked
package dev.hearth.adapter.download;

import org.jspecify.annotations.NullMarked;

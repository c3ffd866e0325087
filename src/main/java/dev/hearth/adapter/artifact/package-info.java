// SPDX-License-Identifier: Apache-2.0
/**
 * The files of the releases: which there are, downloads that resume, the cache, checksums. Tested against a loopback
 * HTTP server that cuts, lies and stalls.
 */
@NullMarked
package dev.hearth.adapter.artifact;

import org.jspecify.annotations.NullMarked;

// SPDX-License-Identifier: Apache-2.0
/**
 * The Kubernetes API through fabric8 with the JDK's HTTP client. This is the only package that imports fabric8's
 * client, and all of its exceptions are converted to problems in {@link dev.hearth.adapter.kubernetes.ApiErrorMapper}.
 *
 * <p>Tested against a loopback TLS server that records requests and replays a k3s server's responses, against raw
 * sockets for failures, and in the lab.
 */
@NullMarked
package dev.hearth.adapter.kubernetes;

import org.jspecify.annotations.NullMarked;

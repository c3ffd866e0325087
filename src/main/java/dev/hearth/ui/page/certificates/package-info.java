// SPDX-License-Identifier: Apache-2.0
/**
 * The Certificates page: scope, domain, issuer, DNS provider, the DNS credential test and external services. The view
 * models are tested without a toolkit, and the page with screenshots.
 */
@NullMarked
package dev.hearth.ui.page.certificates;

import org.jspecify.annotations.NullMarked;

// SPDX-License-Identifier: Apache-2.0
/**
 * Recovery kit files: a ZIP archive encrypted with an age passphrase. This is the only package that uses jagged and
 * password4j. Tested with real files, age's test vectors, and files written by age itself.
 */
@NullMarked
package dev.hearth.adapter.recoverykit;

import org.jspecify.annotations.NullMarked;

// SPDX-License-Identifier: Apache-2.0
/**
 * What several rooms share: the host keys that a person has pinned, which machines and Git over SSH are judged by
 * alike, the authorities that TLS goes by, and the one limit around a call. Knows jsch, as those two rooms do, and none
 * of them. Tested with files in a folder, and by the rooms' tests over the real protocols.
 */
@NullMarked
package dev.hearth.adapter;

import org.jspecify.annotations.NullMarked;

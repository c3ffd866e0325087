// SPDX-License-Identifier: Apache-2.0
/**
 * Access to hosts over SSH with JSch. Each host has one session, whose channels are shared. A command is a list of
 * arguments, quoted only by {@link dev.hearth.support.ShellQuoting}.
 *
 * <p>Tested over the real protocol against an embedded Apache MINA server with a real shell and a fake sudo, and on
 * real hosts by SshLabTest.
 */
@NullMarked
package dev.hearth.adapter.ssh;

import org.jspecify.annotations.NullMarked;

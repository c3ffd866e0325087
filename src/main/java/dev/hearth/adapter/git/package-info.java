// SPDX-License-Identifier: Apache-2.0
/**
 * Git repositories through JGit: over SSH with JSch, over HTTPS, or in a local folder.
 *
 * <p>It never force-pushes, accepts only host keys that the user has pinned, and ignores the user's Git configuration.
 * Tested against real servers on loopback (Apache MINA SSHD and the JDK's HTTP server) and in the lab.
 */
@NullMarked
package dev.hearth.adapter.git;

import org.jspecify.annotations.NullMarked;

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.ProblemException;
import java.nio.file.Path;
import java.util.List;

/** One Linux machine, over SSH. Safe for several threads. */
public interface RemoteHost {
    SshAccess access();

    /**
     * Runs a command to its end.
     *
     * @return its exit code and output, whatever the code is
     * @throws ProblemException SSH_CONNECTION_LOST (Retry.SOON) when the end was not seen, COMMAND_TIMEOUT,
     *     SUDO_PASSWORD_WRONG, SUDO_PASSWORD_MISSING, SUDO_NOT_ALLOWED
     */
    CommandResult run(RemoteCommand command) throws ProblemException, InterruptedException;

    /**
     * Says what will be asked soon, for whoever can ask it together with the next question. Nothing has to come of it.
     */
    default void expect(List<RemoteCommand> questions) {}

    /**
     * Puts a file there: to a name beside it first, its SHA-256 compared on the machine, then renamed, as root.
     *
     * @param target absolute path; its folder is made (0755) when missing
     * @param mode octal permissions as {@code 0755}
     * @throws ProblemException DISK_FULL, UPLOAD_SOURCE_DAMAGED (the file here has not that sum), UPLOAD_CORRUPT
     *     (Retry.SOON), SSH_CONNECTION_LOST ...
     */
    void upload(Path source, String target, String mode, String sha256, Transfer transfer)
            throws ProblemException, InterruptedException;
}

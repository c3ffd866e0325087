// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

/**
 * The exit code and output of a command.
 *
 * @param exitCode 0 to 255; a lost connection is reported as an exception, never as an exit code
 */
public record CommandResult(int exitCode, String stdout, String stderr) {
    public boolean isSuccess() {
        return exitCode == 0;
    }
}

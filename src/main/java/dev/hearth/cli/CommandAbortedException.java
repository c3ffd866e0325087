// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

/** Ends a command early, after the reason has been printed. */
final class CommandAbortedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final int exitCode;

    CommandAbortedException(int exitCode) {
        this.exitCode = exitCode;
    }

    int exitCode() {
        return exitCode;
    }
}

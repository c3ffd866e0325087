// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import picocli.CommandLine.Option;

/** Options of every command that changes a cluster. */
final class ChangeOptions {
    @Option(
            names = "--take-over",
            description =
                    "Take over the cluster lock from another Hearth instance that has sent no heartbeat for a minute.")
    boolean takeOver;

    @Option(
            names = "--no-diagnosis",
            description = "Skip the diagnosis of the nodes after a failure, which takes up to 30 seconds.")
    boolean noDiagnosis;
}

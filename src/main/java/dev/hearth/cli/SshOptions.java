// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.input.PathSyntax;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** SSH login options. Omitted values have the same defaults as in a plan file. */
final class SshOptions {
    @Option(names = "--user", paramLabel = "USER", description = "The SSH user.")
    String user = "";

    @Option(names = "--port", paramLabel = "PORT", description = "The SSH port. Default: 22.")
    String port = "";

    @Option(
            names = "--login",
            paramLabel = "METHOD",
            description = "The SSH authentication method: key, agent or password. Default: key.")
    String login = "";

    @Option(names = "--key", paramLabel = "FILE", description = "The SSH private key file.")
    String key = "";

    @Option(
            names = "--sudo",
            paramLabel = "METHOD",
            description = "The sudo authentication: password, or none for passwordless sudo. Default: password.")
    String sudo = "";

    ClusterDraft.Ssh toDraft() {
        return new ClusterDraft.Ssh(user, port, login, toAbsolutePath(key), sudo, "");
    }

    /**
     * Makes a path absolute, because later commands may run in another directory. A path that starts with {@code ~} is
     * valid everywhere and is kept.
     */
    private static String toAbsolutePath(String file) {
        try {
            return PathSyntax.local()
                    .parse(file)
                    .map(path -> path.startsWith("~")
                            ? path
                            : Path.of(path).toAbsolutePath().normalize().toString())
                    .orElse(file);
        } catch (InvalidPathException e) {
            return file;
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.domain.cluster.ClusterDraft;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** SSH login options. Omitted values have the same defaults as in a plan file. */
final class SshOptions {
    @Option(names = "--user", paramLabel = "USER", description = "the user to log in as")
    String user = "";

    @Option(names = "--port", paramLabel = "PORT", description = "of SSH; 22 when it is left out")
    String port = "";

    @Option(names = "--login", paramLabel = "WAY", description = "key, agent or password; key when it is left out")
    String login = "";

    @Option(names = "--key", paramLabel = "FILE", description = "the private key")
    String key = "";

    @Option(names = "--sudo", paramLabel = "WAY", description = "password or none; password when it is left out")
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
            return file.isBlank() || file.startsWith("~")
                    ? file
                    : Path.of(file).toAbsolutePath().normalize().toString();
        } catch (InvalidPathException e) {
            return file;
        }
    }
}

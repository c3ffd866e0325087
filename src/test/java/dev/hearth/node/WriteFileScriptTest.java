// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.secret.Secret;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the script of {@link NodeCommands#writeFile} in the local sh. */
class WriteFileScriptTest {
    @ParameterizedTest
    @ValueSource(strings = {"000", "022", "077"})
    void createsDirectoriesWithMode0755WhateverTheUmask(String umask, @TempDir Path root) throws Exception {
        Path file = root.resolve("etc/rancher/k3s/config.yaml");
        Secret content = Secret.of("token: x\n");
        List<String> argv = new ArrayList<>(List.of("sh", "-c", "umask $0; exec \"$@\"", umask));
        argv.addAll(NodeCommands.writeFile(file.toString(), "0600", content).argv());
        Process sh = new ProcessBuilder(argv).start();
        try (OutputStream in = sh.getOutputStream()) {
            in.write(content.reveal());
        }

        assertEquals(0, sh.waitFor());
        assertEquals("rwxr-xr-x", mode(root.resolve("etc/rancher")));
        assertEquals("rwxr-xr-x", mode(root.resolve("etc/rancher/k3s")));
        assertEquals("rw-------", mode(file));
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}

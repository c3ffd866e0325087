// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SingleInstanceIT {
    @TempDir
    Path folder;

    private final List<Optional<Path>> activations = new CopyOnWriteArrayList<>();

    private boolean onActivation(Optional<Path> plan) {
        activations.add(plan);
        return !plan.equals(Optional.of(folder.resolve("busy.yaml")));
    }

    @Test
    void secondLaunchActivatesFirstWindowWithItsPlan() throws Exception {
        Path socket = folder.resolve("state/window");
        assertFalse(SingleInstance.activateExisting(socket, Optional.empty()), "no instance is running yet");
        try (var _ = SingleInstance.claim(socket, this::onActivation).orElseThrow()) {
            assertTrue(SingleInstance.activateExisting(socket, Optional.empty()));
            assertTrue(SingleInstance.activateExisting(socket, Optional.of(folder.resolve("home \u00e4.yaml"))));
            assertFalse(
                    SingleInstance.activateExisting(socket, Optional.of(folder.resolve("busy.yaml"))),
                    "a launch that the first instance declines needs its own window");
            assertEquals(
                    List.of(
                            Optional.empty(),
                            Optional.of(folder.resolve("home \u00e4.yaml")),
                            Optional.of(folder.resolve("busy.yaml"))),
                    activations);
            assertTrue(
                    SingleInstance.claim(socket, this::onActivation).isEmpty(),
                    "a second instance must not claim the socket");
            assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(socket.getParent())));
        }
        assertFalse(SingleInstance.activateExisting(socket, Optional.empty()), "the first instance has been closed");
        assertFalse(Files.exists(socket));
    }

    @Test
    void replacesSocketOfKilledProcess() throws Exception {
        Path socket = folder.resolve("window");
        try (ServerSocketChannel killed = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            killed.bind(UnixDomainSocketAddress.of(socket));
        }
        assertTrue(Files.exists(socket), "a killed process leaves its socket file behind");
        assertFalse(SingleInstance.activateExisting(socket, Optional.empty()));
        SingleInstance.claim(socket, this::onActivation).orElseThrow().close();
    }

    @Test
    void timesOutOnUnresponsiveWindow() throws Exception {
        Path socket = folder.resolve("window");
        try (ServerSocketChannel unresponsive = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            unresponsive.bind(UnixDomainSocketAddress.of(socket));
            assertFalse(SingleInstance.activateExisting(socket, Optional.empty()));
            assertTrue(
                    SingleInstance.claim(socket, this::onActivation).isEmpty(),
                    "the socket must not be taken from an unresponsive instance, which may recover");
        }
    }

    @Test
    void allowsSeparateWindowsWhenSocketIsUnavailable() throws Exception {
        assertTrue(SingleInstance.claim(folder.resolve("x".repeat(110)), this::onActivation)
                .isEmpty());
        Path file = Files.createFile(folder.resolve("file"));
        assertTrue(
                SingleInstance.claim(file.resolve("window"), this::onActivation).isEmpty());
        assertFalse(SingleInstance.activateExisting(file, Optional.empty()));
    }
}

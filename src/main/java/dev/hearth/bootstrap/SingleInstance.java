// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import dev.hearth.support.AtomicFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Limits Hearth to one window per user: a second launch activates the first window and passes its plan file to it.
 *
 * <p>The processes communicate through a socket in a folder that only the user can access. A failure of this mechanism
 * never prevents a window from opening.
 */
final class SingleInstance implements AutoCloseable {
    private static final String SHOWN = "shown";
    /** Maximum length of a socket path, below the lowest platform limit (104 bytes on macOS, 108 on Linux; unix(7)). */
    private static final int MAX_SOCKET_PATH_BYTES = 100;

    private static final int TIMEOUT_SECONDS = 3;

    private final Path socket;
    private final ServerSocketChannel server;

    private SingleInstance(Path socket, ServerSocketChannel server) {
        this.socket = socket;
        this.server = server;
    }

    /** Asks an existing window to activate and returns whether it did. Gives up on a window that hangs. */
    static boolean activateExisting(Path socket, Optional<Path> plan) {
        return Files.exists(socket)
                && CompletableFuture.supplyAsync(
                                () -> requestActivation(socket, plan),
                                task -> Thread.ofVirtual().start(task))
                        .completeOnTimeout(false, TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .join();
    }

    private static boolean requestActivation(Path socket, Optional<Path> plan) {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
                Writer out = Channels.newWriter(channel, StandardCharsets.UTF_8);
                BufferedReader in = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8))) {
            out.write(plan.map(file -> file.toAbsolutePath().toString()).orElse("") + "\n");
            out.flush();
            return SHOWN.equals(in.readLine());
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    /**
     * Registers this process as the primary instance.
     *
     * @param activationHandler receives the plan file of each later launch and returns true if that launch needs no
     *     window of its own
     * @return empty if another instance exists and is busy, or if the system has no Unix domain sockets
     */
    static Optional<SingleInstance> claim(Path socket, Predicate<Optional<Path>> activationHandler) {
        if (socket.toString().getBytes(StandardCharsets.UTF_8).length > MAX_SOCKET_PATH_BYTES || isListening(socket)) {
            return Optional.empty();
        }
        try {
            AtomicFile.createPrivateDirectories(socket.toAbsolutePath().resolveSibling("."));
            // Remove the socket of a process that was killed.
            Files.deleteIfExists(socket);
            SingleInstance instance = new SingleInstance(socket, bind(socket));
            Thread.ofVirtual().name("one-window").start(() -> instance.listen(activationHandler));
            return Optional.of(instance);
        } catch (IOException | UnsupportedOperationException e) {
            return Optional.empty();
        }
    }

    private static ServerSocketChannel bind(Path socket) throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            return server.bind(UnixDomainSocketAddress.of(socket));
        } catch (IOException | RuntimeException e) {
            server.close();
            throw e;
        }
    }

    private static boolean isListening(Path socket) {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            return channel.isConnected();
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    private void listen(Predicate<Optional<Path>> activationHandler) {
        while (server.isOpen()) {
            try {
                SocketChannel channel = server.accept();
                Thread.ofVirtual().start(() -> handleRequest(channel, activationHandler));
            } catch (IOException e) {
                // The window is closing.
                return;
            }
        }
    }

    private static void handleRequest(SocketChannel channel, Predicate<Optional<Path>> activationHandler) {
        try (channel;
                BufferedReader in = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8));
                Writer out = Channels.newWriter(channel, StandardCharsets.UTF_8)) {
            String request = in.readLine();
            if (request != null) {
                out.write(
                        activationHandler.test(request.isEmpty() ? Optional.empty() : Optional.of(Path.of(request)))
                                ? SHOWN + "\n"
                                : "busy\n");
            }
        } catch (IOException e) {
            // The client has disconnected.
            return;
        }
    }

    @Override
    public void close() {
        try (server) {
            Files.deleteIfExists(socket);
        } catch (IOException e) {
            // The socket file stays behind. The next launch removes it, as it does after a killed process.
            return;
        }
    }
}

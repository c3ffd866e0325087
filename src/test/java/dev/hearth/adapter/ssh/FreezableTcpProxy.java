// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** A TCP proxy that can be frozen, after which it forwards nothing but keeps its connections open. */
final class FreezableTcpProxy implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final int targetPort;
    private final CountDownLatch unfrozen = new CountDownLatch(1);
    private volatile long freezeAfter = Long.MAX_VALUE;
    private final AtomicBoolean splitResponse = new AtomicBoolean();
    private final Semaphore clientWrites = new Semaphore(0);
    final AtomicLong sentBytes = new AtomicLong();
    final AtomicLong connections = new AtomicLong();

    FreezableTcpProxy(int targetPort) throws IOException {
        this.targetPort = targetPort;
        Thread.ofVirtual().start(this::accept);
    }

    int port() {
        return server.getLocalPort();
    }

    void freeze() {
        freezeAfter = 0;
    }

    /** Freezes the proxy once this many bytes have been sent to the server. */
    void freezeAfter(long bytes) {
        freezeAfter = bytes;
    }

    /** Forwards half of the next large response, and the rest only after the client has sent two keep-alives. */
    void splitNextLargeResponseUntilClientSends() {
        splitResponse.set(true);
    }

    private void accept() {
        try {
            while (true) {
                Socket client = server.accept();
                connections.incrementAndGet();
                Socket upstream = new Socket(InetAddress.getLoopbackAddress(), targetPort);
                sockets.addAll(List.of(client, upstream));
                Thread.ofVirtual().start(() -> pump(client, upstream, sentBytes));
                Thread.ofVirtual().start(() -> pump(upstream, client, new AtomicLong()));
            }
        } catch (IOException e) {
            // The server socket was closed.
        }
    }

    private void pump(Socket from, Socket to, AtomicLong count) {
        byte[] bytes = new byte[16 << 10];
        try (from;
                to) {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            for (int read = in.read(bytes); read >= 0; read = in.read(bytes)) {
                if (sentBytes.get() >= freezeAfter) {
                    unfrozen.await();
                }
                count.addAndGet(read);
                int head = 0;
                if (from.getLocalPort() == port()) {
                    clientWrites.release();
                } else if (read > 2000 && splitResponse.getAndSet(false)) {
                    head = read / 2;
                    out.write(bytes, 0, head);
                    clientWrites.drainPermits();
                    clientWrites.acquire(2);
                }
                out.write(bytes, head, read - head);
            }
        } catch (IOException e) {
            // One side has disconnected, so close the other too.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        unfrozen.countDown();
        try {
            server.close();
            for (Socket socket : sockets) {
                socket.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

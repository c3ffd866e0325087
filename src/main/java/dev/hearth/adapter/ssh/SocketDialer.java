// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;

/** Opens the byte stream for an SSH session: a direct TCP connection, or a channel through a jump host. */
@FunctionalInterface
interface SocketDialer {
    Socket open(String host, int port) throws IOException;

    /** Returns a dialer that tries each of the host's addresses in turn and throws the last failure. */
    static SocketDialer direct(Duration timeout) {
        return (host, port) -> {
            if (host.isBlank()) {
                throw new UnknownHostException("the host name is empty");
            }
            IOException failure = new UnknownHostException(host);
            for (InetAddress address : InetAddress.getAllByName(host)) {
                Socket socket = new Socket();
                try {
                    socket.connect(new InetSocketAddress(address, port), (int) timeout.toMillis());
                    return socket;
                } catch (IOException e) {
                    socket.close();
                    failure = e;
                }
            }
            throw failure;
        };
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.dns;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.TextParseException;

/**
 * Sends one query to one server over UDP. It retries after a timeout and falls back to TCP if the response is
 * truncated.
 *
 * @param timeout the timeout of each attempt
 */
record DnsClient(Duration timeout) {
    /** The largest payload that avoids fragmentation on any network (dnsflagday.net/2020). */
    private static final int EDNS_PAYLOAD_SIZE = 1232;

    private static final int MAX_ATTEMPTS = 2;

    Message query(InetSocketAddress server, Name name, int type, boolean recursion)
            throws IOException, InterruptedException {
        Message query = newQuery(name, type);
        if (!recursion) {
            query.getHeader().unsetFlag(Flags.RD);
        }
        return send(server, query, null);
    }

    static Message newQuery(Name name, int type) {
        return Message.newQuery(Record.newRecord(name, type, DClass.IN));
    }

    /**
     * Sends a message, signed if a key is given.
     *
     * @throws IOException if no readable response arrives
     */
    Message send(InetSocketAddress server, Message query, @Nullable TSIG key) throws IOException, InterruptedException {
        SimpleResolver resolver = new SimpleResolver(server);
        resolver.setTimeout(timeout);
        resolver.setTSIGKey(key);
        if (key == null) {
            resolver.setEDNS(0, EDNS_PAYLOAD_SIZE, 0, List.of());
        }
        for (int attempts = 1; ; attempts++) {
            try {
                return await(resolver.sendAsync(query).toCompletableFuture());
            } catch (SocketTimeoutException e) {
                if (attempts == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private Message await(CompletableFuture<Message> response) throws IOException, InterruptedException {
        try {
            return response.get(timeout.toMillis() * 2, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw (IOException) new SocketTimeoutException("DNS query timed out").initCause(e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof SocketTimeoutException || e.getCause() instanceof TimeoutException) {
                throw (IOException)
                        new SocketTimeoutException("DNS query timed out after " + timeout.toMillis() + " ms")
                                .initCause(e.getCause());
            }
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } finally {
            response.cancel(true);
        }
    }

    /**
     * Parses an absolute name.
     *
     * @param name a host or domain name that has already been validated
     */
    static Name parseName(String name) {
        try {
            return Name.fromString(name, Name.root);
        } catch (TextParseException e) {
            throw new IllegalArgumentException("invalid DNS name: " + name, e);
        }
    }

    static String withoutTrailingDot(Name name) {
        return name.toString(true);
    }
}

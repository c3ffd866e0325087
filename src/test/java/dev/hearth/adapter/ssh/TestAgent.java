// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.apache.sshd.common.config.keys.u2f.SkED25519PublicKey;
import org.apache.sshd.common.signature.BuiltinSignatures;
import org.apache.sshd.common.signature.Signature;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.common.util.buffer.ByteArrayBuffer;

/**
 * An SSH agent with RSA keys and those of a hardware token on a Unix socket (draft-ietf-sshm-ssh-agent: lists keys,
 * signs with SHA-512).
 */
final class TestAgent implements AutoCloseable {
    private static final byte FAILURE = 5;
    private static final byte REQUEST_IDENTITIES = 11;
    private static final byte IDENTITIES = 12;
    private static final byte SIGN_REQUEST = 13;
    private static final byte SIGNED = 14;

    private final ServerSocketChannel server;
    private final List<KeyPair> keys;
    private final Duration untilTouched;

    TestAgent(Path socket, List<KeyPair> keys) throws IOException {
        this(socket, keys, Duration.ZERO);
    }

    /** @param untilTouched how long a token waits for its touch */
    TestAgent(Path socket, List<KeyPair> keys, Duration untilTouched) throws IOException {
        this.keys = keys;
        this.untilTouched = untilTouched;
        server = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
        Thread.ofVirtual().start(this::accept);
    }

    private void accept() {
        while (server.isOpen()) {
            try {
                SocketChannel one = server.accept();
                Thread.ofVirtual().start(() -> serve(one));
            } catch (IOException e) {
                return;
            }
        }
    }

    private void serve(SocketChannel channel) {
        try (channel) {
            DataInputStream in = new DataInputStream(Channels.newInputStream(channel));
            DataOutputStream out = new DataOutputStream(Channels.newOutputStream(channel));
            while (true) {
                byte[] request = new byte[in.readInt()];
                in.readFully(request);
                byte[] answer = answer(new ByteArrayBuffer(request)).getCompactData();
                out.writeInt(answer.length);
                out.write(answer);
                out.flush();
            }
        } catch (Exception e) {
            // The client has gone.
        }
    }

    private Buffer answer(Buffer request) throws Exception {
        Buffer answer = new ByteArrayBuffer();
        byte kind = request.getByte();
        if (kind == REQUEST_IDENTITIES) {
            answer.putByte(IDENTITIES);
            answer.putUInt(keys.size());
            for (KeyPair key : keys) {
                answer.putPublicKey(key.getPublic());
                answer.putString("test");
            }
        } else if (kind == SIGN_REQUEST) {
            byte[] blob = request.getBytes();
            KeyPair key = keys.stream()
                    .filter(one -> Arrays.equals(blob(one), blob))
                    .findFirst()
                    .orElseThrow();
            answer.putByte(SIGNED);
            answer.putBytes(
                    key.getPublic() instanceof SkED25519PublicKey token
                            ? touched(token, key.getPrivate(), request.getBytes())
                            : signature(
                                            "rsa-sha2-512",
                                            BuiltinSignatures.rsaSHA512,
                                            key.getPrivate(),
                                            request.getBytes())
                                    .getCompactData());
        } else {
            answer.putByte(FAILURE);
        }
        return answer;
    }

    /** By a token that waits for its touch (OpenSSH, PROTOCOL.u2f: what it signs, and how that is sent). */
    private byte[] touched(SkED25519PublicKey token, PrivateKey key, byte[] data) throws Exception {
        LockSupport.parkNanos(untilTouched.toNanos());
        Buffer text = new ByteArrayBuffer();
        text.putRawBytes(sha256(token.getAppName().getBytes(StandardCharsets.UTF_8)));
        text.putRawBytes(new byte[] {1, 0, 0, 0, 7});
        text.putRawBytes(sha256(data));
        Buffer signature = signature(token.getKeyType(), BuiltinSignatures.ed25519, key, text.getCompactData());
        signature.putRawBytes(new byte[] {1, 0, 0, 0, 7});
        return signature.getCompactData();
    }

    private static byte[] sha256(byte[] data) throws GeneralSecurityException {
        return MessageDigest.getInstance("SHA-256").digest(data);
    }

    private static Buffer signature(String type, BuiltinSignatures algorithm, PrivateKey key, byte[] data)
            throws Exception {
        Signature signing = algorithm.create();
        signing.initSigner(null, key);
        signing.update(null, data);
        Buffer signature = new ByteArrayBuffer();
        signature.putString(type);
        signature.putBytes(signing.sign(null));
        return signature;
    }

    private static byte[] blob(KeyPair key) {
        Buffer blob = new ByteArrayBuffer();
        blob.putRawPublicKey(key.getPublic());
        return blob.getCompactData();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}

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
 * An SSH agent on a Unix socket, with RSA keys and hardware security keys. It lists keys and signs with SHA-512
 * (draft-ietf-sshm-ssh-agent).
 */
final class FakeSshAgent implements AutoCloseable {
    private static final byte FAILURE = 5;
    private static final byte REQUEST_IDENTITIES = 11;
    private static final byte IDENTITIES_ANSWER = 12;
    private static final byte SIGN_REQUEST = 13;
    private static final byte SIGN_RESPONSE = 14;

    private final ServerSocketChannel server;
    private final List<KeyPair> keys;
    private final Duration touchDelay;

    FakeSshAgent(Path socket, List<KeyPair> keys) throws IOException {
        this(socket, keys, Duration.ZERO);
    }

    /**
     * Starts the agent.
     *
     * @param touchDelay how long a security key waits for the user's touch
     */
    FakeSshAgent(Path socket, List<KeyPair> keys, Duration touchDelay) throws IOException {
        this.keys = keys;
        this.touchDelay = touchDelay;
        server = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
        Thread.ofVirtual().start(this::accept);
    }

    private void accept() {
        while (server.isOpen()) {
            try {
                SocketChannel connection = server.accept();
                Thread.ofVirtual().start(() -> serve(connection));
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
                byte[] response = handle(new ByteArrayBuffer(request)).getCompactData();
                out.writeInt(response.length);
                out.write(response);
                out.flush();
            }
        } catch (Exception e) {
            // The client has disconnected.
        }
    }

    private Buffer handle(Buffer request) throws Exception {
        Buffer response = new ByteArrayBuffer();
        byte messageType = request.getByte();
        if (messageType == REQUEST_IDENTITIES) {
            response.putByte(IDENTITIES_ANSWER);
            response.putUInt(keys.size());
            for (KeyPair key : keys) {
                response.putPublicKey(key.getPublic());
                response.putString("test");
            }
        } else if (messageType == SIGN_REQUEST) {
            byte[] blob = request.getBytes();
            KeyPair key = keys.stream()
                    .filter(candidate -> Arrays.equals(blob(candidate), blob))
                    .findFirst()
                    .orElseThrow();
            response.putByte(SIGN_RESPONSE);
            response.putBytes(
                    key.getPublic() instanceof SkED25519PublicKey securityKey
                            ? signWithSecurityKey(securityKey, key.getPrivate(), request.getBytes())
                            : signature(
                                            "rsa-sha2-512",
                                            BuiltinSignatures.rsaSHA512,
                                            key.getPrivate(),
                                            request.getBytes())
                                    .getCompactData());
        } else {
            response.putByte(FAILURE);
        }
        return response;
    }

    /** Signs as a security key does after the touch. The signed data and its encoding follow OpenSSH's PROTOCOL.u2f. */
    private byte[] signWithSecurityKey(SkED25519PublicKey securityKey, PrivateKey key, byte[] data) throws Exception {
        LockSupport.parkNanos(touchDelay.toNanos());
        Buffer signedData = new ByteArrayBuffer();
        signedData.putRawBytes(sha256(securityKey.getAppName().getBytes(StandardCharsets.UTF_8)));
        signedData.putRawBytes(new byte[] {1, 0, 0, 0, 7});
        signedData.putRawBytes(sha256(data));
        Buffer signature =
                signature(securityKey.getKeyType(), BuiltinSignatures.ed25519, key, signedData.getCompactData());
        signature.putRawBytes(new byte[] {1, 0, 0, 0, 7});
        return signature.getCompactData();
    }

    private static byte[] sha256(byte[] data) throws GeneralSecurityException {
        return MessageDigest.getInstance("SHA-256").digest(data);
    }

    private static Buffer signature(String type, BuiltinSignatures algorithm, PrivateKey key, byte[] data)
            throws Exception {
        Signature signer = algorithm.create();
        signer.initSigner(null, key);
        signer.update(null, data);
        Buffer signature = new ByteArrayBuffer();
        signature.putString(type);
        signature.putBytes(signer.sign(null));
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

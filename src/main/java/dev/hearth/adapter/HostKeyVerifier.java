// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter;

import com.jcraft.jsch.HostKey;
import com.jcraft.jsch.HostKeyRepository;
import com.jcraft.jsch.UserInfo;
import dev.hearth.domain.ssh.SshPublicKey;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Verifies and records the host key that a server presents in one handshake.
 *
 * <p>If any key is pinned, every other key counts as changed, even one of a different type. Otherwise an attacker would
 * only have to offer a key type that is not pinned yet.
 */
public final class HostKeyVerifier implements HostKeyRepository {
    private final List<SshPublicKey> pinnedKeys;
    private final boolean scanOnly;
    private volatile @Nullable SshPublicKey presentedKey;

    /**
     * Creates a verifier for one handshake.
     *
     * @param scanOnly true to read the key without logging in; JSch then aborts after the key exchange, whichever key
     *     is presented
     */
    public HostKeyVerifier(List<SshPublicKey> pinnedKeys, boolean scanOnly) {
        this.pinnedKeys = List.copyOf(pinnedKeys);
        this.scanOnly = scanOnly;
    }

    public Optional<SshPublicKey> presentedKey() {
        return Optional.ofNullable(presentedKey);
    }

    public List<SshPublicKey> pinnedKeys() {
        return pinnedKeys;
    }

    public dev.hearth.port.SshHostKey.Trust trustOf(SshPublicKey key) {
        if (pinnedKeys.isEmpty()) {
            return dev.hearth.port.SshHostKey.Trust.UNKNOWN;
        }
        return pinnedKeys.contains(key)
                ? dev.hearth.port.SshHostKey.Trust.PINNED
                : dev.hearth.port.SshHostKey.Trust.CHANGED;
    }

    public String algorithms() {
        return SshPublicKey.preferredAlgorithms(pinnedKeys);
    }

    @Override
    public int check(String host, byte[] blob) {
        SshPublicKey key = SshPublicKey.of(blob);
        presentedKey = key;
        if (scanOnly) {
            return NOT_INCLUDED;
        }
        return switch (trustOf(key)) {
            case PINNED -> OK;
            case UNKNOWN -> NOT_INCLUDED;
            case CHANGED -> CHANGED;
        };
    }

    /** Returns no keys. JSch calls this to find revoked keys after {@link #check} has returned OK. */
    @Override
    public HostKey[] getHostKey(@Nullable String host, @Nullable String type) {
        return new HostKey[0];
    }

    @Override
    public HostKey[] getHostKey() {
        return new HostKey[0];
    }

    @Override
    public String getKnownHostsRepositoryID() {
        return "known_hosts";
    }

    @Override
    public void add(HostKey key, @Nullable UserInfo user) {
        throw new IllegalStateException("only the user can pin a host key; a handshake must not add one");
    }

    @Override
    public void remove(String host, String type) {
        throw new IllegalStateException("only the user can unpin a host key; a handshake must not remove one");
    }

    @Override
    public void remove(String host, String type, byte @Nullable [] key) {
        remove(host, type);
    }
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import java.util.List;
import java.util.Optional;

/** The machines that Hearth speaks to. One connection a machine is kept and shared until {@link #close}. */
public interface RemoteHosts extends AutoCloseable {
    /**
     * Connects, or gives the connection that there is; a lost one is made again.
     *
     * @throws ProblemException SSH_UNREACHABLE, SSH_REFUSED, SSH_HOST_KEY_UNKNOWN, SSH_HOST_KEY_CHANGED,
     *     SSH_AUTH_FAILED, SSH_KEY_UNREADABLE, SSH_PASSPHRASE_WRONG ...
     */
    RemoteHost connect(SshAccess access) throws ProblemException, InterruptedException;

    /**
     * Looks at a private key on this desktop without using it.
     *
     * @return whether a passphrase locks it
     * @throws ProblemException SSH_KEY_UNREADABLE, with what is wrong as {@code code}: {@code missing}, {@code denied},
     *     {@code folder}, {@code empty}, {@code public}, {@code certificate}, {@code token} (a hardware token has it),
     *     {@code lock} (locked in a way that Hearth cannot open), {@code dsa}, {@code format}; without one when the
     *     disk fails
     */
    boolean locked(SshAccess.Login.KeyFile key) throws ProblemException;

    /** SSH_KEY_EXPOSED when others on this desktop may read that file. The key can be used nevertheless. */
    default Optional<Problem> exposed(SshAccess.Login.KeyFile key) {
        return Optional.empty();
    }

    /** Asks a machine for its host key without logging in. */
    HostKey hostKey(SshAccess access) throws ProblemException, InterruptedException;

    /** Trusts this key for this machine from now on (OpenSSH's known_hosts format, Hearth's own file). */
    void pin(SshAccess access, HostKey key) throws ProblemException;

    /** Lines of known_hosts (sshd(8)) with the keys that are trusted for this machine; none where none is. */
    default List<String> known(SshAccess access) throws ProblemException {
        return List.of();
    }

    /** Whether there is a connection that {@link #connect} would give, so that nobody is asked anything. */
    default boolean connected(SshAccess access) {
        return false;
    }

    /**
     * Whether a person waits for the answers, as at first. While nobody does, no machine is told a password again that
     * it has refused: a look that repeats itself would lock the account.
     */
    default void attended(boolean yes) {}

    @Override
    void close();
}

// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.CommandResult;
import dev.hearth.port.RemoteCommand;
import dev.hearth.port.RemoteHost;
import dev.hearth.port.RemoteHosts;
import dev.hearth.port.SshHostKey;
import dev.hearth.port.TransferListener;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Hosts that present a host key and accept connections once it is pinned. */
public final class FakeRemoteHosts implements RemoteHosts {
    private static final String OLD_FINGERPRINT = "SHA256:R1q0Yw8dVvUe3C2kzA7hS5xTn4mJb6LpGf9oKiWuEs0";

    public final Set<String> pinned = new HashSet<>();
    /** Hosts whose key has changed. */
    public final Set<String> changed = new HashSet<>();

    public final Set<String> connected = new HashSet<>();
    /** Runs on each connection attempt, for example to delay it. */
    public ConnectHook onConnect = () -> null;

    /** A hook that may block or be interrupted. */
    @FunctionalInterface
    public interface ConnectHook {
        @Nullable
        Object call() throws InterruptedException;
    }

    /** The values that were set, in order. */
    public final List<Boolean> attendedCalls = new ArrayList<>();

    public final Set<String> encryptedKeys = new HashSet<>();
    /** Problems to throw, by host or by key path. */
    public final Map<String, Problem> problems = new HashMap<>();

    @Override
    public RemoteHost connect(SshAccess access) throws ProblemException, InterruptedException {
        var _ = onConnect.call();
        Problem problem = problems.get(access.host());
        if (problem != null) {
            throw problem.asException();
        }
        if (changed.contains(access.host())) {
            throw Problem.blocking(
                            ProblemCode.SSH_HOST_KEY_CHANGED,
                            Map.of(
                                    "host",
                                    access.host(),
                                    "pinned",
                                    OLD_FINGERPRINT,
                                    "found",
                                    fetchHostKey(access).fingerprint()))
                    .asException();
        }
        if (!pinned.contains(access.host())) {
            throw Problem.blocking(
                            ProblemCode.SSH_HOST_KEY_UNKNOWN, Map.of("host", access.host(), "fingerprint", "SHA256:x"))
                    .asException();
        }
        connected.add(access.host());
        return new StubHost(access);
    }

    @Override
    public boolean isPassphraseProtected(SshAccess.Login.KeyFile key) throws ProblemException {
        Problem problem = problems.get(key.path());
        if (problem != null) {
            throw problem.asException();
        }
        return encryptedKeys.contains(key.path());
    }

    @Override
    public SshHostKey fetchHostKey(SshAccess access) {
        String tail = Integer.toHexString(access.host().hashCode());
        String fingerprint =
                "SHA256:" + ("nThbg6kXUpJWGl7E1IGOCspRomTxdCARLviKw6E5SY8".substring(0, 43 - tail.length()) + tail);
        return new SshHostKey(
                "ssh-ed25519",
                "AAAA" + tail,
                fingerprint,
                changed.contains(access.host())
                        ? SshHostKey.Trust.CHANGED
                        : pinned.contains(access.host()) ? SshHostKey.Trust.PINNED : SshHostKey.Trust.UNKNOWN,
                changed.contains(access.host()) ? List.of(OLD_FINGERPRINT) : List.of());
    }

    @Override
    public void pin(SshAccess access, SshHostKey key) {
        changed.remove(access.host());
        pinned.add(access.host());
    }

    @Override
    public void setInteractive(boolean value) {
        attendedCalls.add(value);
    }

    @Override
    public void close() {}

    private record StubHost(SshAccess access) implements RemoteHost {
        @Override
        public CommandResult run(RemoteCommand command) {
            return new CommandResult(0, "", "");
        }

        @Override
        public void upload(Path source, String target, String mode, String sha256, TransferListener transfer) {}
    }
}
